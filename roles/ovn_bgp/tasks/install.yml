---
- name: Install BIRD
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: "{{ __ovn_bgp_list | northbound.ovn.internal_plan('packages_of') }}"

# The role runs a BIRD of its own, beside one that the host may have for other purposes.
- name: Stop the BIRD that a new package has started
  ansible.builtin.systemd_service:
    name: bird
    state: stopped
    enabled: false
  when:
    - __ovn_packages_installed | default({}) is changed
    - not ansible_check_mode
