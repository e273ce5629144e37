---
- name: Advertise the addresses of the routers to the chassis
  northbound.ovn.logical_router:
    name: "{{ item.name }}"
    options: "{{ item.options }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.logical_router: "{{ __ovn_names_northbound }}"
  loop: "{{ __ovn_bgp_plan.routers }}"
  loop_control:
    label: "{{ item.name }}"
  throttle: 1
  delegate_to: "{{ groups['ovn_central'] | first }}"

- name: Write the BIRD configuration
  ansible.builtin.template:
    src: bgp.conf.j2
    dest: "{{ __ovn_bgp_file }}"
    mode: "0600"
    validate: "{{ __ovn_bgp_without_passwords }} bird -p -c %s"
  diff: false # the old file may have passwords, too
  register: __ovn_bgp_written

- name: Write the BIRD unit
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    parts: [bird]
    steps: [files]
