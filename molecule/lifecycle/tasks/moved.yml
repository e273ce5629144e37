---
# A host gets a new address.
- name: Change the address of c2
  ansible.builtin.shell: |
    ip address flush dev mgmt0
    ip address add {{ lab_net }}.0.112/24 dev mgmt0
    ip route add default via {{ lab_net }}.0.1
  changed_when: false
  delegate_to: c2

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml
  vars: &addresses
    lab_central: ["{{ lab_net }}.0.11", "{{ lab_net }}.0.112", "{{ lab_net }}.0.13"]

- name: Replace the members of c2
  ansible.builtin.include_tasks: operate.yml
  vars:
    operation:
      playbook: replace_member
      members: moved
      options: [-eovn_host=c2]
      says: "OVN_Southbound: c2 joins the cluster at ssl:{{ lab_net }}.0.112"

- name: Check that there are three members
  ansible.builtin.include_tasks: members.yml
  vars: {members: [c1, c2, c3], addresses: "{{ lab_central }}", <<: *addresses, down: [c4]}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    <<: *addresses
    streams: {what: change an address}

- name: Check that a second run changes nothing
  ansible.builtin.include_tasks: operate.yml
  vars: {operation: {playbook: replace_member, members: moved, options: [-eovn_host=c2], changes: false}}
