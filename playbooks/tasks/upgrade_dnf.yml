---
# The scriptlets of the packages stop and disable the daemons when a package of another name replaces them, and restart those of OVN otherwise. Without
# scriptlets, the daemons keep running their old programs. The users and settings that the scriptlets create exist since the first installation.
- name: Install the dependencies of the new packages
  northbound.ovn.internal_packages:
    names: "{{ __ovn_releases.dependencies }}"
    step: upgrade
  vars:
    __ovn_packages_dnf: {install_weak_deps: false}
  when: __ovn_releases.dependencies | length > 0

- name: Replace the packages without stopping daemons
  northbound.ovn.internal_package_swap:
    packages: "{{ dict(__ovn_offered | map(attribute='name') | zip(__ovn_successors)) }}"
  vars:
    __ovn_offered: "{{ __ovn_releases.packages | selectattr('source', 'eq', item) }}"
    __ovn_successors: "{{ __ovn_offered | map(attribute='successor') | zip(__ovn_offered | map(attribute='offered')) | map('join', '-') }}"
  loop: [openvswitch, ovn]
  register: __ovn_installed
  until: "'Could not run transaction' not in __ovn_installed.msg | default('')" # another program holds rpm's lock
  retries: 60
  delay: 10

- name: Load the new units into systemd
  ansible.builtin.systemd_service:
    daemon_reload: true
