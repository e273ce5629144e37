---
- name: Install the missing packages
  northbound.ovn.internal_packages:
    names: "{{ __ovn_packages_names }}"
    hold: "{{ __ovn_packages_hold }}"
  register: __ovn_packages_installed
  when: __ovn_names_manage_packages

- name: Put the OVN packages on hold, or lift the hold
  northbound.ovn.internal_packages:
    step: hold
    hold: "{{ __ovn_packages_hold }}"
  when: __ovn_packages_installed is changed or __ovn_packages_installed.hold_differs | default(false)

# Leaves the daemons running until an administrator upgrades or restarts them.
- name: Exclude OVN from unattended upgrades and restarts, or include it
  northbound.ovn.internal_installation:
    list: "{{ __ovn_names_hold_list }}"
  when: __ovn_names_manage_packages
