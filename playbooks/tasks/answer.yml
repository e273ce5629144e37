---
# The end of a playbook whose answer can be a failure. Ansible prints a failed task with its source and as JSON, so the answer follows that task.
#
#   __ovn_answer.lines        the verdict, what changed or failed, and the next step
#   __ovn_answer.failure      a short sentence if the run must fail
#   __ovn_answer.artifacts    data for AWX
- name: End with the answer
  run_once: true
  block:
    - name: Set the exit status
      ansible.builtin.fail:
        msg: "{{ __ovn_answer.failure }}"
      when: __ovn_answer.failure | default('', true) | length > 0
  always:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_answer.lines }}"
        artifacts: "{{ __ovn_answer.artifacts | default({}) }}"
