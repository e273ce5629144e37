---
- name: Gather the host's distribution and addresses
  ansible.builtin.setup:
    gather_subset: ["!all", network]
  when: __ovn_names_missing.own

# If a host stays unknown, the task that needs its address asks for ovn_address.
- name: Gather the addresses of servers that do not run the role
  ansible.builtin.setup:
    gather_subset: ["!all", network]
  loop: "{{ (ansible_facts | northbound.ovn.internal_plan('missing_facts', groups, hostvars)).servers }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  register: __ovn_names_gathered
  run_once: true
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play

# Another play can have given these hosts an ovn_address with set_fact.
- name: Read the addresses at which these servers listen
  ansible.builtin.command:
    cmd: ss --no-header --numeric --listening --tcp sport = :6642 or sport = :6645 or sport = :6652
  loop: "{{ __ovn_names_gathered.results | default([]) | map(attribute='item') }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_names_listening
  changed_when: false # it only reads
  check_mode: false
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play

- name: Check that these servers listen at the address of their default route
  ansible.builtin.assert:
    that: __ovn_names_elsewhere | length == 0
    fail_msg: "{{ __ovn_names_elsewhere | join('\n') }}"
    quiet: true
  vars:
    __ovn_names_elsewhere: "{{ __ovn_names_listening.results | default([]) | northbound.ovn.internal_plan('servers_elsewhere', hostvars) }}"
  run_once: true
