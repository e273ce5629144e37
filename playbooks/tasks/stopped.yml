---
# For `rescue`: ends the run with the reasons of the failed tasks. Optional variables:
#   __ovn_after_failure    further lines
#   __ovn_state    the state in which the failure leaves the site; the answer then says to run the playbook again
#   __ovn_others_continue: true    only the hosts with a failure fail; this is safe in each play without any_errors_fatal
#
# If it is unsafe that the other hosts finish the block, it needs the condition in ../vars/together.yml.
- name: End with the reason
  vars: {__ovn_no_host_has_failed: true}
  block:
    - name: Set the exit status
      ansible.builtin.fail:
        msg: The reason follows.
      run_once: "{{ not __ovn_others_continue | default(false) }}"
      tags: [always]
  always:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_reasons | list + __ovn_after_failure | default([]) }}"
      run_once: true
      tags: [always]
      vars:
        __ovn_failures: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='ansible_failed_result', default={}) | list }}"
        __ovn_reasons: >-
          {{ dict(ansible_play_hosts_all | zip(__ovn_failures))
             | northbound.ovn.internal_plan('stopped_lines', __ovn_state | default(''), ansible_check_mode) }}
