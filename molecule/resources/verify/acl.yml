---
# An ACL drops packets to one port of the database, and the other port stays open.
- name: Check that both ports respond without an ACL
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 {{ item }}
  changed_when: false
  loop: [80, 81]
  delegate_to: h1

- name: Drop packets to port 81
  northbound.ovn.acl:
    switch: db
    direction: to-lport
    priority: 1001
    match: outport == "db-1" && tcp.dst == 81
    action: drop
    wait: hv

- name: Check that port 81 does not respond
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py 10.2.0.11 81
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: h1

- name: Check that port 80 still responds
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 80
  changed_when: false
  delegate_to: h1

- name: Remove the ACL
  northbound.ovn.acl:
    switch: db
    direction: to-lport
    priority: 1001
    match: outport == "db-1" && tcp.dst == 81
    state: absent
    wait: hv

- name: Check that port 81 responds again
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 81
  changed_when: false
  delegate_to: h1
