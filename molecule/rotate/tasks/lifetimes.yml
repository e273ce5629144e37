---
# A site with certificates for one year and a single CA gets the default lifetimes and the copies. No client reconnects, and no packet is lost.
- name: Keep the files of a client outside the inventory
  ansible.builtin.command: cp -a /etc/ovn/tls /run/outside
  changed_when: true

- name: Read the connections
  ansible.builtin.include_tasks: state.yml

- name: Record the connections
  ansible.builtin.set_fact:
    lab_before: "{{ lab_state }}"

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Deploy with the defaults, and again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop: [true, false]
  loop_control:
    loop_var: lab_changes
  vars: {run: {playbook: deploy, changes: "{{ lab_changes }}"}}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: take the default lifetimes, packets: {lost: 0, still: 1}}

- name: Check the lifetimes of all hosts
  northbound.ovn.tls_info:
  register: lab_lifetimes
  failed_when: lab_lifetimes.problems | length > 0 or lab_lifetimes.days_left < 3640 or lab_lifetimes.authorities[0].days_left < 7290
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_central'] + groups['ovn_chassis'] }}"

- name: Read the connections again
  ansible.builtin.include_tasks: state.yml

- name: Check that only central hosts have the CA, and that no chassis has reconnected
  ansible.builtin.assert:
    that:
      - lab_state[item] | select('search', '/pki/ca-key.pem$') | list == (lab_ca_key if item in groups['ovn_central'] else [])
      - lab_state[item] | select('match', '[0-9]+$') | list == lab_before[item] | select('match', '[0-9]+$') | list
    fail_msg: "{{ [lab_before[item], lab_state[item]] | to_nice_json }}"
  loop: "{{ groups['ovn_central'] + groups['ovn_chassis'] }}"
  vars:
    lab_ca_key: "{{ lab_before.c1 | select('search', '/pki/ca-key.pem$') | list }}"

- name: Check that the outside client still connects
  ansible.builtin.include_tasks: access.yml
  vars: {access: {name: outside, ports: [6641, 16642], accepted: true}}
