---
# The clusters shrink from five members to three. One of the removed members is lost with its host.
- name: Stop a host
  ansible.builtin.command: podman stop --time 0 {{ hostvars['c4'].ansible_host }}
  changed_when: false
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Check that no member is removed while another host is unreachable
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: remove_member, members: five, options: [-eovn_host=c5], refuses: "this run does not reach c4", look: [c1, c5]}}

- name: Check that the only host with the CA is not removed
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation: {playbook: remove_member, members: five, options: [-eovn_host=c1, -eovn_pki_ca_copies=false], refuses: "ovn_pki_ca_host=c1 leaves", look: [c1]}

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Show the plan in check mode
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation:
      playbook: remove_member
      members: five
      options: ["-eovn_host=c4,c5", --check]
      says: "OVN_Southbound: c5 leaves the cluster"
      look: [c1, c2, c3, c5]

- name: Remove two members
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: remove_member, members: five, options: ["-eovn_host=c4,c5"], says: "Remove c4 and c5 from the group"}}

- name: Check that there are three members
  ansible.builtin.include_tasks: members.yml
  vars: {members: [c1, c2, c3], down: [c4]}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars: {streams: {what: remove members}}

- name: Check that a second run changes no member
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: remove_member, members: five, options: ["-eovn_host=c4,c5"], says: already have the wanted state}}

- name: Check that the removed host no longer reaches the unrestricted ports
  ansible.builtin.command: python3 /opt/lab/reach.py {{ hostvars.c5.ovn_address }} {{ hostvars.c1.ovn_address }} 6641/tcp 6642/tcp 16642/tcp 6643/tcp 6644/tcp
  register: lab_reached
  changed_when: false # it only connects
  failed_when: lab_reached.stdout | from_json != ['6642/tcp']
  delegate_to: c5

- name: Check that a deployment without the removed hosts changes nothing
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: deploy, members: three, changes: false}}
