---
# All servers restart, and the databases stay available.
- name: Stop a server
  ansible.builtin.systemd_service: {name: ovn-ovsdb-server-sb, state: stopped}
  changed_when: false
  delegate_to: c3

- name: Check that the other servers are not restarted
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: rolling_restart, members: moved, refuses: "OVN_Southbound: no running server found on c3", look: [c1, c2]}}

- name: Start the server again
  ansible.builtin.systemd_service: {name: ovn-ovsdb-server-sb, state: started}
  changed_when: false
  delegate_to: c3

- name: Move a certificate aside
  ansible.builtin.command: mv /etc/ovn/tls/cert.pem /root/
  changed_when: true
  delegate_to: c3

- name: Check that no server is restarted without its certificate
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: "{{ lab_playbook }}", members: moved, refuses: "the server on c3 would refuse all clients"}}
  loop: [rolling_restart, upgrade]
  loop_control: {loop_var: lab_playbook}

- name: Move the certificate back
  ansible.builtin.command: mv /root/cert.pem /etc/ovn/tls/
  changed_when: true
  delegate_to: c3

- name: Record the processes
  ansible.builtin.command: &processes cat /run/ovn/ovnnb_db.pid /run/ovn/ovnsb_db.pid /run/ovn/ovn-northd.pid
  register: lab_old
  changed_when: false
  delegate_to: "{{ item }}"
  loop: [c1, c2, c3]

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml
  vars: &addresses
    lab_central: ["{{ lab_net }}.0.11", "{{ lab_net }}.0.112", "{{ lab_net }}.0.13"]

- name: Restart all servers
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: rolling_restart, members: moved}}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    <<: *addresses
    streams: {what: restart}

- name: Read the processes again
  ansible.builtin.command: *processes
  register: lab_new
  changed_when: false
  delegate_to: "{{ item }}"
  loop: [c1, c2, c3]

- name: Check that every process is new
  ansible.builtin.assert:
    that: item.0.stdout_lines | intersect(item.1.stdout_lines) == []
    quiet: true
  loop: "{{ lab_old.results | zip(lab_new.results) }}"
  loop_control:
    label: "{{ item.0.item }}"
