---
# Not every installation starts Open vSwitch, and the configuration is in its database.
- name: Start Open vSwitch, and install the chassis programs
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    parts: [switch, programs]
  register: __ovn_controller_switch

- name: Configure DPDK, hardware offload and uplinks
  ansible.builtin.include_tasks:
    file: "{{ __ovn_controller_feature }}.yml"
    apply:
      tags: [ovn_controller_configure]
  loop: [dpdk, offload, uplinks, remove_uplinks]
  loop_control:
    loop_var: __ovn_controller_feature
  when: __ovn_controller_feature in __ovn_controller_found.features and not __ovn_controller_fresh

- name: Configure ovn-controller and its bridges
  northbound.ovn.chassis:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.chassis: "{{ __ovn_controller_found.options }}"
  register: __ovn_controller_configured
  when: not __ovn_controller_fresh

- name: Show settings of other programs
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}:
        {{ item.key }}: keeps {{ item.value | join(',') }}, since no variable has listed it. If no other program needs it, remove it:
        ovs-vsctl set Open_vSwitch . 'external_ids:{{ item.key }}="{{
          __ovn_controller_configured.row.external_ids[item.key].split(',') | difference(item.value) | join(',') }}"'
  loop: "{{ __ovn_controller_configured.others | default({}) | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Install the files and services of the chassis
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    except_parts: [switch, programs, uplinks]
    steps: [files, services]
    restart: "{{ __ovn_controller_found.faulty_services }}"
  register: __ovn_controller_installed

# The package can have started it before it had its files.
- name: Compare the TLS options of the running ovn-controller
  northbound.ovn.internal_daemon_info:
    commands: {ovn-controller: "{{ __ovn_controller_tls_options if ovn_controller_tls | bool else [] }}"}
  register: __ovn_controller_running

- name: Restart an outdated ovn-controller
  ansible.builtin.include_tasks:
    file: restart.yml
    apply:
      tags: [ovn_controller_configure]
  when:
    - not __ovn_controller_fresh
    - "'ovn-controller' in __ovn_controller_installed.outdated or __ovn_controller_other_tls_options | length > 0"
