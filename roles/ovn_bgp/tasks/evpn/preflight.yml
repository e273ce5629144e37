---
- name: Read the addresses of the host
  ansible.builtin.setup:
    gather_subset: ["!all", network]

- name: Read the services of the host
  ansible.builtin.service_facts:

- name: Read the release of ovn-controller
  ansible.builtin.command: ovn-controller --version
  register: __ovn_bgp_release
  changed_when: false # it only reads
  failed_when: false # check mode has installed none on new hosts
  check_mode: false

- name: Read the logical switches
  northbound.ovn.nb_info:
    tables:
      Logical_Switch: {columns: [name, other_config]}
  module_defaults:
    northbound.ovn.nb_info: "{{ __ovn_names_northbound }}"
  register: __ovn_bgp_found
  failed_when: __ovn_bgp_found is failed and not ansible_check_mode # new hosts have no database yet
  run_once: true
  delegate_to: "{{ groups['ovn_central'] | first }}"

- name: Plan the sessions, devices and logical switches
  northbound.ovn.internal_plan:
    name: evpn_plan
    given:
      host: "{{ inventory_hostname }}"
      facts: "{{ ansible_facts }}"
      release: "{{ __ovn_bgp_release.stdout | default('') }}"
      settings: "{{ __ovn_bgp_settings }}"
      site: "{{ groups['ovn_chassis'] | default([]) | map('extract', hostvars, 'ovn_bgp_evpn') | select('defined') | union([ovn_bgp_evpn]) }}"
      switches: "{{ __ovn_bgp_found.tables.Logical_Switch }}"
    refusal: The logical switches were not connected to the fabric, and nothing was changed.
  register: __ovn_bgp_plan
  when: __ovn_bgp_found.tables is defined
