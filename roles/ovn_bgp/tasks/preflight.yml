---
- name: Read the addresses of the host
  ansible.builtin.setup:
    gather_subset: ["!all", network]

- name: Read the routers and their ports
  northbound.ovn.nb_info:
    tables:
      Logical_Router: {columns: [name, options, ports]}
      Logical_Router_Port: {columns: [networks]}
  module_defaults:
    northbound.ovn.nb_info: "{{ __ovn_names_northbound }}"
  register: __ovn_bgp_found
  failed_when: __ovn_bgp_found is failed and not ansible_check_mode # new hosts have no database yet
  run_once: true
  delegate_to: "{{ groups['ovn_central'] | first }}"

- name: Read the numbers of the routers, and whether chassis may write learned routes
  northbound.ovn.row_info:
    database: OVN_Southbound
    tables:
      Datapath_Binding: {columns: [external_ids, tunnel_key]}
      RBAC_Permission: {conditions: [[table, ==, Learned_Route]], columns: [table]}
      Advertised_Route: {conditions: [[ip_prefix, ==, ""]], columns: [ip_prefix]}
  module_defaults:
    northbound.ovn.row_info: "{{ __ovn_names_southbound }}"
  register: __ovn_bgp_numbers
  # The plan refuses a release without this table.
  failed_when: __ovn_bgp_numbers is failed and __ovn_bgp_numbers.failure.table | default('') != 'Advertised_Route'
  run_once: true
  delegate_to: "{{ groups['ovn_central'] | first }}"
  when: __ovn_bgp_found.tables is defined

- name: Plan the BGP sessions
  northbound.ovn.internal_plan:
    name: bgp_plan
    given:
      host: "{{ inventory_hostname }}"
      facts: "{{ ansible_facts }}"
      settings: "{{ __ovn_bgp_settings }}"
      northbound: "{{ __ovn_bgp_found.tables }}"
      southbound: "{{ __ovn_bgp_numbers.tables | default({}) }}"
    refusal: No BGP session was changed.
  register: __ovn_bgp_plan
  when: __ovn_bgp_found.tables is defined
