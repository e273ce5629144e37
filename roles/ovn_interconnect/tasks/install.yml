---
- name: Trust the CAs of other sites
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/trust.yml"
  when: __ovn_interconnect_trusts

- name: Read the interconnection databases, and compare them with this site
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/compare.yml"

# Before the package, which starts the daemon.
- name: Write the ovn-ic unit settings
  northbound.ovn.internal_installation:
    list: "{{ __ovn_interconnect_list }}"
    steps: [files]

- name: Install the ovn-ic package
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_interconnect_list | northbound.ovn.internal_plan('packages_of') }}"
