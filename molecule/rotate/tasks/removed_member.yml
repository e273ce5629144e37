---
# A removed member loses its access and its copy of the CA. It joins again with a new certificate, and so does h3.
- name: Copy the keys of c3
  ansible.builtin.include_tasks: copy_keys.yml
  vars: {keys_of: {host: c3, name: c3}}

- name: Check that every port accepts them
  ansible.builtin.include_tasks: access.yml
  vars: {access: {name: c3, ports: &ports [6641, 6642, 16642, 6643, 6644], accepted: true}}

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Remove c3
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: remove_member, options: [-eovn_host=c3], changes: true, says: reject the previous certificates of c3}}

- name: Check that c3 has no key, neither its own nor that of the CA
  ansible.builtin.find:
    paths: /etc/ovn
    patterns: "*key.pem*"
    recurse: true
  register: lab_left
  failed_when: lab_left.matched > 0
  delegate_to: c3

- name: Check that the other members reject c3
  ansible.builtin.include_tasks: access.yml
  vars: {access: {name: c3, hosts: [c1, c2], ports: *ports, accepted: false}}

- name: Check that the port filter no longer admits c3
  ansible.builtin.wait_for:
    host: "{{ hostvars.c1.ovn_address }}"
    port: "{{ item }}"
    state: stopped
    timeout: 1
  loop: [6641, 16642, 6643, 6644]
  delegate_to: c3

- name: Check that a second run changes nothing
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: remove_member, options: [-eovn_host=c3], changes: false, says: already have the wanted state}}

- name: Add c3 again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: add_member, options: [-eovn_host=c3], changes: true}}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: lock out a member, packets: {lost: 0, still: 1}}

- name: Check that all members reject all removed hosts
  ansible.builtin.include_tasks: access.yml
  loop: [c3, first-h3, second-h3]
  vars: {access: {name: "{{ item }}", ports: *ports, accepted: false}}

- name: Reconnect all clients
  ansible.builtin.include_tasks: reconnect.yml
