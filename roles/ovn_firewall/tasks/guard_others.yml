---
# The database hosts in `__ovn_firewall_others` refuse the chassis of this run too. The settings of each of these hosts count, and its other rules stay.
- name: Block the chassis at the databases of other hosts
  northbound.ovn.internal_port_guard:
    ports: "{{ __ovn_firewall_theirs | northbound.ovn.internal_plan('host_rules', hostvars[item].group_names) }}"
    refused: "{{ __ovn_firewall_theirs.refused }}"
    keep_admitted: "{{ __ovn_firewall_only_adds }}"
    create: "{{ not __ovn_firewall_only_adds }}"
  vars:
    __ovn_firewall_theirs: "{{ __ovn_firewall_ports | northbound.ovn.internal_plan('guarded_ports', groups, hostvars, __ovn_firewall_listed) }}"
    __ovn_firewall_listed:
      clients: "{{ hostvars[item].ovn_firewall_clients | default(ovn_firewall_clients) }}"
      sites: "{{ hostvars[item].ovn_firewall_sites | default(ovn_firewall_sites) }}"
  loop: "{{ __ovn_firewall_others | sort }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_firewall_other_guards
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play
  when: hostvars[item].ovn_firewall_refuse | default(ovn_firewall_refuse) != 'nobody'

- name: Show the databases that stay open to the chassis
  northbound.ovn.internal_plan:
    name: filter_extension_report
    given:
      results: "{{ __ovn_firewall_other_guards.results | default([]) }}"
      tolerates_errors: "{{ __ovn_firewall_only_adds }}"
    refusal: The databases could not block the chassis.
  run_once: true
