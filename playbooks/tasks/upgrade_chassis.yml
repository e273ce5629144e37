---
# Upgrades one batch of chassis: packages, Open vSwitch with its flows saved and restored, then ovn-controller. All chassis of the batch must be up to date
# before the next batch starts.
- name: Show the progress
  ansible.builtin.import_tasks: progress.yml

- name: Read the settings of ovn-controller
  northbound.ovn.chassis:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_keys

- name: Keep the flows while ovn-controller restarts
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_controller
    tasks_from: keep_flows.yml
  when: __ovn_plan.to is version('25.09', '<')

- name: Install the packages
  ansible.builtin.import_tasks: upgrade_packages.yml

# A reload saves the flows and restores them. Meanwhile the kernel datapath forwards known traffic, and the userspace datapath stops.
- name: Restart Open vSwitch
  ansible.builtin.systemd_service:
    name: "{{ __ovn_names_own.switch_unit }}"
    state: reloaded
    daemon_reload: true
  when:
    - ovn_upgrade_openvswitch | default(true) | bool
    - >-
      __ovn_installed.results[0] is changed or __ovn_releases.daemons['ovs-vswitchd'].replaced | default(true)
      or __ovn_releases.daemons['ovsdb-server'].replaced | default(true)

- name: Restart ovn-controller
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: "{{ 'restarted' if __ovn_installed.results[1] is changed or __ovn_releases.daemons['ovn-controller'].replaced | default(true) else 'started' }}"
    daemon_reload: true

- name: Unpin the chassis
  northbound.ovn.chassis:
    external_ids: {ovn-match-northd-version: null, northbound-upgrade: null}
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  when: "'northbound-upgrade' in __ovn_keys.row.external_ids"

- name: Wait until ovn-controller is connected and the chassis is registered
  northbound.ovn.controller_info:
    wait: true
    timeout: 120
  register: __ovn_controller
  failed_when: __ovn_controller is failed or __ovn_controller.problems | length > 0

- name: Wait until the chassis are up to date
  ansible.builtin.import_tasks: upgrade_sync.yml
