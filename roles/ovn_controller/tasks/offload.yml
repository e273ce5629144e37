---
# Reads the keys again, because Open vSwitch may not have run when the chassis was compared. Also for playbooks/remove.yml.
- name: Read the settings of hardware offload
  northbound.ovn.row_info:
    database: Open_vSwitch
    remotes: ["unix:/var/run/openvswitch/db.sock"]
    tables:
      Open_vSwitch: {columns: [other_config]}
  register: __ovn_controller_offload_now

- name: Change hardware offload
  vars:
    __ovn_controller_offload: >-
      {{ __ovn_controller_offload_now.tables.Open_vSwitch[0].other_config | northbound.ovn.internal_plan('offload_plan', __ovn_controller_offload_settings) }}
  block:
    - name: Configure hardware offload
      northbound.ovn.row:
        database: Open_vSwitch
        remotes: ["unix:/var/run/openvswitch/db.sock"]
        table: Open_vSwitch
        columns:
          other_config: "{{ __ovn_controller_offload.other_config }}"
        accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
      when: __ovn_controller_offload.other_config | length > 0

    # A reload saves the OpenFlow flows and restores them. One host at a time, since new connections wait meanwhile. A new chassis has none.
    - name: Restart Open vSwitch to change hardware offload
      ansible.builtin.systemd_service:
        name: "{{ __ovn_names_own.switch_unit }}"
        state: reloaded
      throttle: "{{ __ovn_controller_found.running | default(true) | int }}"
      when: __ovn_controller_offload.restart

    - name: Remove the offloaded flows that Open vSwitch has left in TC
      ansible.builtin.script: remove-tc-flows.sh
      changed_when: true
      when: __ovn_controller_offload.restart and not __ovn_controller_offload.enabled

    - name: Record that Open vSwitch has restarted
      northbound.ovn.row:
        database: Open_vSwitch
        remotes: ["unix:/var/run/openvswitch/db.sock"]
        table: Open_vSwitch
        columns:
          other_config: {"northbound.ovn:offload-restart": null}
        accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
      when: __ovn_controller_offload.restart
