---
# By default, the packages' scripts stop Open vSwitch until everything is installed, and restart all members of a cluster at the same time. policy-rc.d
# prevents both: the daemons keep running their old programs.
- name: Install the packages without restarting daemons
  northbound.ovn.internal_packages:
    names: "{{ __ovn_names | zip(__ovn_offered | map(attribute='offered')) | map('join', '=') }}"
    step: upgrade
  environment:
    # The script of ovn-host ignores policy-rc.d, and stops ovn-controller if it finds it. Then nothing would answer IPv6 neighbor discovery, DHCP or DNS.
    OVN_RUNDIR: /nonexistent
  vars:
    __ovn_packages_apt: {only_upgrade: true, install_recommends: false, policy_rc_d: 101}
    __ovn_offered: "{{ __ovn_releases.packages | selectattr('source', 'eq', item) }}"
    __ovn_names: "{{ __ovn_offered | map(attribute='name') }}"
  loop: [openvswitch, ovn]
  register: __ovn_installed
