---
- name: Install the programs for tests with real packets
  northbound.ovn.internal_packages:
    names: "{{ __ovn_names_own.chassis_packages }}"
    without_daemons: true
  when: __ovn_northd_needs_test_programs

# Before the package, which starts the daemon.
- name: Write the files of ovn-northd
  northbound.ovn.internal_installation:
    list: "{{ __ovn_northd_list }}"
    steps: [files]

- name: Install the ovn-northd package
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_northd_list | northbound.ovn.internal_plan('packages_of') }}"
