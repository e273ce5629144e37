---
# ovs-vswitchd reads these settings only when it starts.
- name: Select the ovs-vswitchd with DPDK
  ansible.builtin.command:
    argv: [update-alternatives, --set, ovs-vswitchd, "{{ __ovn_names_own.dpdk_program }}"]
  register: __ovn_controller_dpdk_selected
  changed_when: __ovn_controller_dpdk_selected.stdout | length > 0
  when: __ovn_names_own.dpdk_program | length > 0

- name: Configure DPDK
  northbound.ovn.row:
    database: Open_vSwitch
    remotes: ["unix:/var/run/openvswitch/db.sock"]
    table: Open_vSwitch
    columns:
      other_config: "{{ __ovn_controller_plan.dpdk }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_controller_dpdk

- name: Start Open vSwitch with DPDK
  block:
    # One host at a time, since this interrupts its workloads. A new chassis has none.
    - name: Restart Open vSwitch
      ansible.builtin.systemd_service:
        name: "{{ __ovn_names_own.switch_unit }}"
        state: restarted
      throttle: "{{ __ovn_controller_found.running | int }}"
      when: __ovn_controller_dpdk is changed or __ovn_controller_dpdk_selected is changed or not __ovn_controller_dpdk.row.dpdk_initialized

    - name: Wait until Open vSwitch uses DPDK
      northbound.ovn.row_info:
        database: Open_vSwitch
        remotes: ["unix:/var/run/openvswitch/db.sock"]
        tables:
          Open_vSwitch:
            columns: [dpdk_initialized]
      register: __ovn_controller_dpdk_state
      until: __ovn_controller_dpdk_state.tables.Open_vSwitch[0].dpdk_initialized
      retries: 10
      delay: 1
      when: not ansible_check_mode
  rescue:
    - name: Read the DPDK log messages
      ansible.builtin.command:
        argv: [grep, -E, '[|]dpdk.*[|](WARN|ERR|EMER)[|]', /var/log/openvswitch/ovs-vswitchd.log]
      register: __ovn_controller_dpdk_log
      changed_when: false # it only reads
      failed_when: false # there may be no messages, and the next task fails in any case

    - name: Fail if DPDK is not in use
      ansible.builtin.fail:
        msg: |-
          ovn_controller_dpdk_config: Open vSwitch does not use DPDK. Reserve enough memory in huge pages, and correct what these messages name:
          {{ __ovn_controller_dpdk_log.stdout_lines[-5:] | map('to_json') | join('\n') }}
