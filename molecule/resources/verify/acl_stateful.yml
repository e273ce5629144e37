---
# With stateful ACLs, a workload can open connections and receives the replies, but no other can connect to it. The chassis of `lab_closed` tracks them.
- name: Create a port group
  northbound.ovn.port_group:
    name: closed
    ports: ["{{ lab_closed.name }}"]

- name: Allow connections from the workload
  northbound.ovn.acl:
    port_group: closed
    direction: from-lport
    priority: 1002
    match: inport == @closed && ip4
    action: allow-related

- name: Drop all other packets to the workload
  northbound.ovn.acl:
    port_group: closed
    direction: to-lport
    priority: 1001
    match: outport == @closed && ip4
    action: drop
    wait: hv

- name: Check that replies reach the workload
  ansible.builtin.command: ip netns exec {{ lab_closed.name }} python3 /opt/lab/ask.py {{ lab_open.address }} 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: "{{ lab_closed.host }}"

- name: Check that connections to the workload fail
  ansible.builtin.command: ip netns exec {{ lab_open.name }} python3 /opt/lab/ask.py {{ lab_closed.address }} 80
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: "{{ lab_open.host }}"

- name: Remove the port group with its ACLs
  northbound.ovn.port_group:
    name: closed
    state: absent
    wait: hv

- name: Check that connections to the workload succeed again
  ansible.builtin.command: ip netns exec {{ lab_open.name }} python3 /opt/lab/ask.py {{ lab_closed.address }} 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: "{{ lab_open.host }}"
