---
- name: Install FRR
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_bgp_list | northbound.ovn.internal_plan('packages_of') }}"

# The role runs daemons of its own, which the package's configuration does not affect.
- name: Stop the FRR that a new package has started
  ansible.builtin.systemd_service:
    name: frr
    state: stopped
    enabled: false
  when:
    - __ovn_packages_installed | default({}) is changed
    - not ansible_check_mode
