---
- name: Check the chassis groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_controller}
    refusal: The chassis was not changed.

- name: Compare the chassis with its settings
  northbound.ovn.internal_deployment_info:
    settings: "{{ __ovn_controller_settings | combine(__ovn_controller_offload_settings) }}"
    lists: "{{ [__ovn_controller_list] + ([__ovn_names_hold_list] if __ovn_controller_manages_packages else []) }}"
    manage_packages: "{{ __ovn_controller_manages_packages }}"
    roles: "{{ __ovn_controller_compared_roles | default([]) }}"
    host_certificate: "{{ __ovn_controller_host_certificate | default(omit) }}"
    private_key: "{{ ovn_controller_tls_private_key if ovn_controller_tls | bool else omit }}"
    certificate: "{{ ovn_controller_tls_certificate if ovn_controller_tls | bool else omit }}"
    ca_cert: "{{ ovn_controller_tls_ca_cert if ovn_controller_tls | bool else omit }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_controller_found

- name: Check a chassis that is outside ovn_chassis, or loses drivers
  ansible.builtin.include_tasks:
    file: "{{ __ovn_controller_check }}"
    apply: {tags: [always]}
  loop: >-
    {{ ([] if 'ovn_chassis' in group_names else ['outside_group.yml']) + (['drivers_in_use.yml'] if __ovn_controller_removed_drivers else [])
       if ovn_controller_state == 'present' else [] }}
  loop_control:
    loop_var: __ovn_controller_check
