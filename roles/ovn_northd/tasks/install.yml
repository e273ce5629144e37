---
- name: Install the programs for tests with real packets
  northbound.ovn.internal_packages:
    names: "{{ __ovn_names_own.chassis_packages }}"
    without_daemons: true
  register: __ovn_northd_programs
  failed_when: __ovn_northd_programs is failed and __ovn_northd_programs.unavailable is undefined # OVN works without them
  when: __ovn_northd_needs_test_programs

- name: Show why the test programs are missing
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}: tests on this host only simulate packets. {{ __ovn_northd_programs.msg }}
        To do without the test programs, set ovn_northd_test_programs: false.
  when: __ovn_northd_programs.unavailable is defined

# Before the package, which starts the daemon.
- name: Write the files of ovn-northd
  northbound.ovn.internal_installation:
    list: "{{ __ovn_northd_list }}"
    steps: [files]

- name: Install the ovn-northd package
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_names_own.central_packages }}"
