---
- name: Install Open vSwitch and ovn-controller
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_controller_list | northbound.ovn.internal_plan('packages_of') }}"
