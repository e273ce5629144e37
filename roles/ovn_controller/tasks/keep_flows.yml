---
# Runs before ovn-controller restarts, also for playbooks/upgrade.yml. Until OVN 25.03, ovn-controller removes all flows when it starts and only
# then computes new ones, unless ovn-ofctrl-wait-before-clear delays the removal.
- name: Read the chassis configuration
  northbound.ovn.chassis:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  register: __ovn_controller_keys

- name: Keep the flows during the restart of ovn-controller
  when:
    - __ovn_controller_keys.release is version('25.09', '<')
    - "'ovn-ofctrl-wait-before-clear' not in ovn_controller_external_ids"
  block:
    # This changes nothing permanently. An ovn-controller that does not respond has no flows to wait for and gets the shortest delay.
    - name: Measure how long ovn-controller computes its flows
      ansible.builtin.shell:
        cmd: |
          ovn-appctl --timeout=10 -t ovn-controller inc-engine/recompute
          ovn-appctl --timeout=10 -t ovn-controller stopwatch/show flow-generation
      register: __ovn_controller_computing
      changed_when: false
      failed_when: false
      check_mode: false

    # ovn-controller(8) advises twice the time.
    - name: Delay the removal of old flows until new ones are computed
      northbound.ovn.chassis:
        ofctrl_wait_before_clear: "{{ [1000, 2 * __ovn_controller_took | int, __ovn_controller_waits | int] | max }}"
        accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
      vars:
        __ovn_controller_took: "{{ __ovn_controller_computing.stdout | regex_search('Maximum: ([0-9]+)', '\\1') | default([0], true) | first }}"
        __ovn_controller_waits: "{{ __ovn_controller_keys.row.external_ids['ovn-ofctrl-wait-before-clear'] | default(0) }}"
