---
# Removing a chassis leaves no row in the Southbound, no tunnel on other chassis and no service on its host. Check mode predicts the changes and makes
# none, a second run changes nothing, and the chassis can be added again. This must be the last behaviour of a scenario, because it ends the workloads
# of h2.
- name: Stop ovn-controller, which keeps the chassis registered
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: stopped
  changed_when: false
  when: lab_absent_stopped
  delegate_to: h2

- name: Read the state of h2
  ansible.builtin.include_tasks: ../tasks/chassis_state.yml

- name: Record the state
  ansible.builtin.set_fact:
    lab_before: "{{ lab_state }}"

- name: Check that h2 is a chassis
  ansible.builtin.assert:
    that:
      - lab_state.rows.split() | sort == ['h1', 'h2']
      - lab_state.private.split() | sort == ['h1', 'h2']
      - lab_state.tunnels is search(hostvars['h2'].lab_phy_address)
      - lab_state.ports | length > 0
      - "'br-int' in lab_state.bridges.split()"
      - "'ovn-remote' in lab_state['keys']"
      - lab_state.address == '0'
    fail_msg: "{{ lab_state | to_nice_json }}"

- name: Check that the role refuses to disconnect the workloads
  ansible.builtin.command:
    argv: "{{ lab_deploy + ['--limit=h2', '--extra-vars=ovn_controller_state=absent'] }}"
  register: lab_refused
  changed_when: false # a refused run changes nothing
  failed_when: lab_refused.rc == 0 or 'ovn_remove_chassis_ports=true' not in lab_refused.stdout
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Remove the chassis in check mode
  ansible.builtin.command: &absent
    argv: "{{ lab_deploy + ['--limit=h2', '--extra-vars=ovn_controller_state=absent ovn_remove_chassis_ports=true'] + lab_check | default([]) }}"
  register: lab_foretold
  changed_when: false
  delegate_to: localhost
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_check: [--check]

- name: Read the state of h2 again
  ansible.builtin.include_tasks: ../tasks/chassis_state.yml

- name: Check that nothing has changed
  ansible.builtin.assert:
    that: lab_state == lab_before
    fail_msg: "{{ [lab_before, lab_state] | to_nice_json }}"

- name: Remove the chassis
  ansible.builtin.command: *absent
  register: lab_done
  changed_when: false
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Read the state of h2 again
  ansible.builtin.include_tasks: ../tasks/chassis_state.yml

- name: Check that nothing is left of the chassis
  ansible.builtin.assert:
    that:
      - lab_state.rows.split() == ['h1']
      - lab_state.private.split() == ['h1']
      - lab_state.encaps.split() | unique == ['h1']
      - lab_state.ports | length == 0
      - lab_state.tunnels | length == 0
      - lab_state.services.split() == ['inactive', 'inactive', 'inactive', 'disabled']
      - lab_state.bridges.split() == ['br-ex']
      - "'ovn-' not in lab_state['keys']"
      - lab_state.files | length == 0
      - lab_state.address == '1'
    fail_msg: "{{ lab_state | to_nice_json }}"

- name: Check that the packages of h2 can be updated again
  ansible.builtin.command: apt-mark showhold
  register: lab_held
  changed_when: false # it only reads
  failed_when: lab_held.stdout != ''
  delegate_to: h2

# The real run starts a stopped ovn-controller and stops it again. Check mode cannot predict the stop.
- name: Check that check mode predicted the changes
  ansible.builtin.assert:
    that: lab_foretold.stdout is search('changed=' ~ (lab_changes | int - lab_absent_stopped | int) ~ ' ')
    fail_msg: "{{ lab_foretold.stdout }} {{ lab_done.stdout }}"
  vars:
    lab_changes: "{{ lab_done.stdout | regex_search('changed=([0-9]+)', '\\1') | first }}"

- name: Remove the chassis again, in check mode and for real
  ansible.builtin.command: *absent
  register: lab_again
  changed_when: false
  failed_when: lab_again.rc != 0 or lab_again.stdout is not search('changed=0 ')
  delegate_to: localhost
  loop: [[--check], []]
  loop_control:
    loop_var: lab_check
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Add the chassis again
  ansible.builtin.command:
    argv: "{{ lab_deploy + ['--limit=h2'] }}"
  changed_when: false
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Connect web-2 again
  ansible.builtin.include_tasks: ../tasks/workload.yml
  vars:
    workload: {host: h2, name: web-2, mac: "02:00:00:00:01:12", address: 10.1.0.12/24, gateway: 10.1.0.1}

- name: Wait until packets cross the tunnel again
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h1
