---
# A host is reinstalled, with the same name and address.
- name: Delete everything of OVN on c3
  ansible.builtin.shell: |
    set -e
    systemctl stop ovn-northd ovn-ovsdb-server-nb ovn-ovsdb-server-sb
    rm -rf /var/lib/ovn/* /etc/ovn/tls /etc/systemd/system/ovn-*
    systemctl daemon-reload
  changed_when: false
  delegate_to: c3

- name: Check that a deployment leaves no dead member behind
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: deploy, members: three, refuses: "replace_member with ovn_host=c3", look: [c1, c2, c3]}}

- name: Check that a member that the majority needs is not removed
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation: {playbook: remove_member, members: three, options: [-eovn_host=c2], refuses: "only 1 of the 2 remaining servers are running", look: [c1, c2]}

- name: Check that no member is removed while the CA is missing
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation:
      playbook: replace_member
      members: three
      options: [-eovn_host=c3, -eovn_pki_ca_directory=/etc/ovn/lost]
      refuses: "c3 needs a certificate, but c1 is unreachable or has no CA"
      look: [c1, c2, c3]

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Show the plan in check mode
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation:
      playbook: replace_member
      members: three
      options: [-eovn_host=c3, --check]
      says: "OVN_Southbound: c3 joins the cluster at"
      look: [c1, c2, c3]

- name: Keep the servers of c3 from starting
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    masked: true
  loop: &servers [ovn-ovsdb-server-nb, ovn-ovsdb-server-sb]
  delegate_to: c3

- name: Check that replace_member fails when it starts the masked servers
  ansible.builtin.command:
    argv: "{{ ['ansible-playbook', 'northbound.ovn.replace_member', '-eovn_host=c3'] + lab_inventories + ['--inventory=members/three.yml'] }}"
    chdir: "{{ playbook_dir }}"
  register: lab_interrupted
  changed_when: true
  failed_when: lab_interrupted.rc == 0 or 'Start the database servers' not in lab_interrupted.stdout
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Unmask the servers of c3
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    masked: false
  loop: *servers
  delegate_to: c3

- name: Recreate the members of c3
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: replace_member, members: three, options: [-eovn_host=c3]}}

- name: Check that there are three members
  ansible.builtin.include_tasks: members.yml
  vars: {members: [c1, c2, c3], down: [c4]}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars: {streams: {what: replace a member}}
