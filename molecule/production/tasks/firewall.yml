---
# OVN was deployed through active firewalls. The role opens each port only to the hosts that need it, and by default only shows closed ports.
- name: Add an address of no host of the deployment
  ansible.builtin.command: ip address replace {{ lab_foreign }}/24 dev mgmt0
  changed_when: false
  when: inventory_hostname == 'h2'

- name: Reply on the ports of tunnels, and on one of the databases
  ansible.builtin.command:
    argv: "{{ ['systemd-run', '--unit=lab-reach', 'python3', '/opt/lab/reach.py', 'serve'] + lab_ports.chassis }}"
  register: lab_replies
  changed_when: false
  failed_when: lab_replies.rc != 0 and 'already' not in lab_replies.stderr
  when: inventory_hostname != 'c1'

- name: Check who reaches which port
  ansible.builtin.include_tasks: connect.yml
  vars: {lab_open: true}

- name: Remove the rules
  northbound.ovn.internal_firewall:
    rules: []
    prune: true
  register: lab_removed
  failed_when: lab_removed is not changed or lab_removed.firewall != lab_firewalls[inventory_hostname]

- name: Compare the rules with the default setting
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall
  vars: {ovn_manage_firewall: false}

- name: Check that the closed ports are named
  ansible.builtin.assert:
    that:
      - __ovn_firewall_found.closed | select('search', item) | length == 1
      - __ovn_firewall_found.closed | select('search', '4789') | length == 0
  loop: "{{ ['^6642/tcp from .*' ~ hostvars['h1'].lab_mgmt_address] if inventory_hostname == 'c1' else ['^6081/udp from '] }}"

- name: Check that the ports are still closed
  ansible.builtin.include_tasks: connect.yml
  vars: {lab_open: false}

- name: Open the ports twice
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall
  vars: {lab_first: "{{ item }}"}
  loop: [true, false]

- name: Check that the second run changed nothing
  ansible.builtin.assert:
    that: __ovn_firewall_found is not changed

- name: Check again who reaches which port
  ansible.builtin.include_tasks: connect.yml
  vars: {lab_open: true}

- name: Restart the firewalls
  ansible.builtin.systemd_service:
    name: "{{ lab_firewalls[inventory_hostname] }}"
    state: restarted
  changed_when: false

- name: Check that the rules are permanent
  ansible.builtin.include_tasks: connect.yml
  vars: {lab_open: true}
