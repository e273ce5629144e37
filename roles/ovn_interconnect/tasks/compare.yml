---
- name: Read the IDs of the database clusters
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/clusters.yml"

- name: Read the transit switches and zones of the interconnection
  northbound.ovn.row_info:
    database: "{{ item }}"
    remotes: "{{ __ovn_interconnect_remotes[item] }}"
    tables: "{{ {'OVN_IC_Northbound': {'Transit_Switch': {'columns': ['name']}}, 'OVN_IC_Southbound': {'Availability_Zone': {'columns': ['name']}}}[item] }}"
  register: __ovn_interconnect_found
  loop: [OVN_IC_Northbound, OVN_IC_Southbound]
  run_once: true
  when: __ovn_interconnect_reached

- name: Read the zone and the transit switches of this site
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/site.yml"

- name: Check that ovn-ic would delete no transit switch, and that no other site has this zone
  ansible.builtin.assert:
    that: __ovn_interconnect_conflicts | length == 0
    fail_msg: "ovn-ic was not changed.\n{{ __ovn_interconnect_conflicts | join('\n') }}"
    quiet: true
  when: __ovn_interconnect_reached
