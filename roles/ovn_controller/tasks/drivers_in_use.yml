---
- name: Find containers that use a driver that will be removed
  ansible.builtin.command:
    argv: [ovs-vsctl, --timeout=30, --bare, --columns=name, find, Interface, "external_ids:{{ __ovn_controller_driver_keys[item] }}!=''"]
  loop: "{{ __ovn_controller_removed_drivers }}"
  register: __ovn_controller_driver_users
  changed_when: false # it only reads
  check_mode: false

- name: Check that no container loses its driver
  ansible.builtin.assert:
    that: item.stdout | length == 0
    fail_msg: >-
      ovn_controller_{{ item.item }}: containers still use the driver, through the interfaces {{ item.stdout_lines | select | map('to_json') | join(', ') }}.
      Remove these containers first, or set the variable to true.
    quiet: true
  loop: "{{ __ovn_controller_driver_users.results }}"
  loop_control:
    label: "{{ item.item }}"

- name: Find networks of other systems that use the CNI plugin
  ansible.builtin.find:
    paths: /etc/cni/net.d
    excludes: 80-northbound-ovn.conflist
    contains: .*"northbound-ovn"
  register: __ovn_controller_cni_networks
  when: __ovn_controller_removed_drivers is contains('cni')

- name: Check that no network loses the CNI plugin
  ansible.builtin.assert:
    that: __ovn_controller_cni_networks.files | length == 0
    fail_msg: >-
      ovn_controller_cni: no container could start with the network in {{ __ovn_controller_cni_networks.files | map(attribute='path') | join(', ') }},
      because it uses the plugin northbound-ovn. Remove the plugin from this file first, or set the variable to true.
    quiet: true
  when: __ovn_controller_cni_networks is not skipped
