---
# Reads from each host what vars/upgrade.yml plans the upgrade with.
- name: Read the installed, running and offered releases
  northbound.ovn.internal_release_info:
    release: "{{ ovn_upgrade_release | default(omit, true) }}"
    rpm_releases: "{{ __ovn_names_own.releases }}"
  register: __ovn_releases

- name: Read the state of the database servers
  northbound.ovn.ovsdb_cluster_info:
    database: "{{ item }}"
  loop: [OVN_Northbound, OVN_Southbound]
  register: __ovn_clusters
  when: inventory_hostname in __ovn_central

- name: Read the settings of ovn-controller
  northbound.ovn.chassis:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_keys
  when: inventory_hostname in __ovn_chassis
