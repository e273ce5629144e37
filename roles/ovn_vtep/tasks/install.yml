---
- name: Install the ovn-controller-vtep package
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_vtep_list | northbound.ovn.internal_plan('packages_of') }}"
