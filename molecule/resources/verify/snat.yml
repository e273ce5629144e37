---
# Workloads reach external hosts through the gateway chassis h1, with the external address of the router.
- name: Create the external host
  ansible.builtin.include_tasks:
    file: ../tasks/world.yml
    apply:
      delegate_to: h1

- name: Start a server on the external host
  ansible.builtin.include_tasks:
    file: ../tasks/server.yml
    apply:
      delegate_to: h1
  vars:
    server: {netns: world, port: 80}

- name: Remove the SNAT rule
  northbound.ovn.nat:
    router: edge
    type: snat
    external_ip: 192.0.2.10
    logical_ip: 10.1.0.0/24
    state: absent
    wait: hv

- name: Check that replies do not return without SNAT
  ansible.builtin.command: ip netns exec web-2 python3 /opt/lab/ask.py 192.0.2.100 80
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: h2

- name: Create an SNAT rule for the switch web
  northbound.ovn.nat:
    router: edge
    type: snat
    external_ip: 192.0.2.10
    logical_ip: 10.1.0.0/24
    wait: hv

- name: Connect to the external host from both chassis
  ansible.builtin.command: ip netns exec {{ item.name }} python3 /opt/lab/ask.py 192.0.2.100 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false
  loop:
    - {name: web-1, host: h1}
    - {name: web-2, host: h2}
  loop_control:
    label: "{{ item.name }}"
  delegate_to: "{{ item.host }}"

- name: Check that the external host sees the external address
  ansible.builtin.assert:
    that:
      - (item.stdout | from_json | first).name == 'world'
      - (item.stdout | from_json | first).seen_as == '192.0.2.10'
  loop: "{{ lab_answer.results }}"
  loop_control:
    label: "{{ item.item.name }}"

- name: Check that the switch without SNAT gets no reply
  ansible.builtin.command: ip netns exec db-1 python3 /opt/lab/ask.py 192.0.2.100 80
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: h2
