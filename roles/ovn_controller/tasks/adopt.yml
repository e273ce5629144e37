---
# For northbound.ovn.take_over: Open vSwitch and ovn-controller continue in other units. They come from another system, or return to it.
- name: Replace the daemons, unless an earlier run has done so
  when: __ovn_controller_adopted | length > 0
  block:
    - name: Write the name of the chassis, which Open vSwitch reads when it starts
      ansible.builtin.copy:
        dest: /etc/openvswitch/system-id.conf
        content: "{{ ovn_controller_system_id }}\n"
        mode: "0644"

    - name: Keep the flows until the new ovn-controller has computed its own
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/keep_flows.yml"
      environment:
        OVS_RUNDIR: "{{ __ovn_controller_adopted.OLD_RUN }}"
        OVN_RUNDIR: "{{ __ovn_controller_adopted.OLD_CONTROLLER_SOCKET | dirname }}"
      module_defaults:
        northbound.ovn.chassis:
          db: unix:{{ __ovn_controller_adopted.OLD_RUN }}/db.sock
          accept_warnings: "{{ ovn_accept_warnings | default([]) }}"

    - name: Replace Open vSwitch and ovn-controller, and keep their flows
      ansible.builtin.command: # the script module would mix errors into the standard output
        argv: [sh, -c, "{{ lookup('ansible.builtin.file', 'replace-switch.sh') }}"]
        expand_argument_vars: false
      environment: "{{ __ovn_controller_adopted }}"
      changed_when: true

- name: Select the units that start at boot
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    enabled: "{{ not __ovn_back }}"
  loop: "{{ [__ovn_names_own.switch_unit] + __ovn_names_own.chassis_units }}"
