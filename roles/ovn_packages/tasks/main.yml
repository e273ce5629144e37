---
- name: Install the missing packages
  northbound.ovn.internal_packages:
    names: "{{ __ovn_packages_names }}"
  register: __ovn_packages_installed
  when: __ovn_names_manage_packages

# Leaves the daemons running until an administrator upgrades or restarts them.
- name: Exclude OVN from unattended upgrades and restarts, or include it
  northbound.ovn.internal_installation:
    list: "{{ __ovn_names_hold_list }}"
  when: __ovn_names_manage_packages
