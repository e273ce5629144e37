---
# An interface that only DPDK knows has no addresses that the service could find.
- name: Create the directory of the underlay addresses
  ansible.builtin.file:
    path: "{{ __ovn_controller_underlay_state }}"
    state: directory
    mode: "0755"
  register: __ovn_controller_underlay_directory
  when: ovn_controller_underlay_addresses | length > 0

- name: Write the ovn-underlay service, which moves the tunnel addresses to the underlay bridge
  ansible.builtin.copy:
    dest: "{{ item.key }}"
    content: "{{ item.value }}"
    mode: "0644"
  register: __ovn_controller_underlay_service
  loop: "{{ __ovn_controller_underlay_files | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  when: not (ansible_check_mode and __ovn_controller_underlay_directory is changed and __ovn_controller_underlay_state in item.key)

# The service moves the addresses now, and whenever Open vSwitch starts. A restart would take them from the bridge for a moment.
- name: Start the ovn-underlay service
  ansible.builtin.systemd_service:
    name: ovn-underlay
    state: "{{ 'reloaded' if __ovn_controller_underlay_service is changed or __ovn_controller_plan.underlay_differences else 'started' }}"
    enabled: true
    daemon_reload: "{{ __ovn_controller_underlay_service is changed }}"
  when: not (ansible_check_mode and __ovn_controller_underlay_service is changed)
