---
- name: Start Open vSwitch with DPDK
  ansible.builtin.include_tasks: dpdk.yml
  when: __ovn_controller_plan.dpdk | length > 0

- name: Keep the Open vSwitch database when Proxmox VE boots
  ansible.builtin.include_tasks: proxmox.yml
  when: __ovn_controller_proxmox_drop_in in __ovn_controller_found.differing_files | default([])

- name: Configure hardware offload
  ansible.builtin.include_tasks: offload.yml
  when: >-
    __ovn_controller_offload_settings.hardware_offload is not none or ovn_controller_tc_policy is truthy
    or 'offload' in __ovn_controller_found.differing_features | default([])

- name: Connect the uplinks into a Linux bridge and through the host
  ansible.builtin.include_tasks: "{{ 'uplinks.yml' if __ovn_controller_paired else 'remove_uplinks.yml' }}"
  when: "'uplinks' in __ovn_controller_found.differing_features | default([])"

- name: Configure ovn-controller and its bridges
  northbound.ovn.chassis:
  module_defaults:
    northbound.ovn.chassis: "{{ __ovn_controller_found.options }}"
  register: __ovn_controller_configured

- name: Show settings of other programs
  ansible.builtin.debug:
    msg: >-
      {{ item.key }}: keeps {{ item.value | join(',') }}, since the role has no record of adding it. If no other program needs it, remove it:
      ovs-vsctl set Open_vSwitch . 'external_ids:{{ item.key }}="{{
        __ovn_controller_configured.row.external_ids[item.key].split(',') | difference(item.value) | join(',') }}"'
  loop: "{{ __ovn_controller_configured.others | dict2items }}"
  loop_control:
    label: "{{ item.key }}"

- name: Move the tunnel addresses to the underlay bridge
  ansible.builtin.include_tasks: underlay.yml
  when: __ovn_controller_underlay

- name: Create the ovn-controller drop-in directory
  ansible.builtin.file:
    path: "{{ __ovn_controller_drop_in }}"
    state: directory
    mode: "0755"
  register: __ovn_controller_directory

- name: Write the ovn-controller configuration files
  ansible.builtin.copy:
    dest: "{{ item.key }}"
    content: "{{ item.value }}"
    mode: "0644"
  loop: "{{ __ovn_controller_files | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  when: not (ansible_check_mode and __ovn_controller_directory is changed and __ovn_controller_drop_in in item.key)
  notify: Reload systemd

- name: Install the container network drivers and the ingress filter
  ansible.builtin.include_tasks: drivers.yml
  when: __ovn_controller_platforms | length > 0

- name: Remove the drivers of other platforms
  ansible.builtin.include_tasks: remove_drivers.yml
  when: __ovn_controller_removed | length > 0

# Compares the running process, not the files: an interrupted run may have written the files without restarting ovn-controller.
- name: Compare the TLS options of the running ovn-controller
  northbound.ovn.daemon_info:
    commands: {ovn-controller: "{{ __ovn_controller_options }}"}
  register: __ovn_controller_running
  changed_when: >-
    __ovn_controller_running.others['ovn-controller'] | default([]) | select('match', '--(private-key|certificate|ca-cert)=') | length > 0
  notify: Restart ovn-controller

- name: Restart ovn-controller if its TLS options changed
  ansible.builtin.meta: flush_handlers
