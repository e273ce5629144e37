---
# Each step needs the running ovn-ic, which would otherwise leave routes and rows behind in this site and in the others.
- name: Withdraw the routes of this site, and those of other sites
  northbound.ovn.nb_global:
    options: {ic-route-adv: false, ic-route-learn: false}
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  run_once: true

- name: Read the transit switches, and wait until the learned routes are gone
  northbound.ovn.nb_info:
    tables:
      Logical_Switch: {conditions: [[other_config, "!=", {}]], columns: [name, other_config, ports]}
      Logical_Switch_Port: {conditions: [[type, ==, remote]], columns: [name]}
      Logical_Router_Static_Route: {conditions: [[external_ids, "!=", {}]], columns: [external_ids]}
    resolve_references: true
  register: __ovn_interconnect_site
  until: __ovn_interconnect_site.tables.Logical_Router_Static_Route | selectattr('external_ids.ic-learned-route', 'defined') | length == 0 or ansible_check_mode
  retries: 30
  delay: 1
  run_once: true

- name: Delete the ports of this site on transit switches
  northbound.ovn.logical_switch_port:
    name: "{{ item }}"
    state: absent
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  loop: >-
    {{ __ovn_interconnect_site.tables.Logical_Switch | selectattr('other_config.interconn-ts', 'defined') | map(attribute='ports') | flatten
       | difference(__ovn_interconnect_site.tables.Logical_Switch_Port | map(attribute='name')) }}
  loop_control: &label
    label: "{{ item | to_json }}"
  run_once: true

- name: Remove the name of the site
  northbound.ovn.nb_global:
    name: ""
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  run_once: true

- name: Wait until the interconnection has no row of this site
  northbound.ovn.row_info:
    database: OVN_IC_Southbound
    remotes: "{{ __ovn_interconnect_remotes.OVN_IC_Southbound }}"
    tables: {Availability_Zone: {conditions: [[name, ==, "{{ ovn_interconnect_zone }}"]], columns: [name]}}
  register: __ovn_interconnect_joined
  until: __ovn_interconnect_joined.tables.Availability_Zone | default([1]) | length == 0
  retries: 30
  delay: 1
  run_once: true
  when: not ansible_check_mode

- name: Stop ovn-ic, and remove its unit settings
  northbound.ovn.internal_installation:
    list: "{{ __ovn_interconnect_list }}"

- name: Mask ovn-ic, which its package would start again
  ansible.builtin.systemd_service:
    name: ovn-ic
    masked: true

- name: Delete the transit switches
  northbound.ovn.row:
    database: OVN_Northbound
    remotes: "{{ __ovn_interconnect_remotes.OVN_Northbound }}"
    table: Logical_Switch
    where: {name: "{{ item }}"}
    state: absent
    overrule_daemons: true # ovn-ic, which created them, is stopped
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  loop: "{{ __ovn_interconnect_switches }}"
  loop_control: *label
  run_once: true

- name: Read the chassis of other sites
  northbound.ovn.chassis_info:
  register: __ovn_interconnect_chassis
  run_once: true

- name: Delete the chassis of other sites
  northbound.ovn.row:
    database: OVN_Southbound
    remotes: "{{ __ovn_interconnect_remotes.OVN_Southbound }}"
    table: Chassis
    where: {name: "{{ item }}"}
    state: absent
    overrule_daemons: true # ovn-ic, which created them, is stopped
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  loop: "{{ __ovn_interconnect_chassis.chassis | selectattr('is_remote') | map(attribute='name') }}"
  loop_control: *label
  run_once: true
