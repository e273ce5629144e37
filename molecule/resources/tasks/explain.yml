---
# Runs the playbook explain for `question.from`, `.to` and `.port` (without it: a ping), as a user does. It must name the cause `question.cause`; without
# that, the hosts must connect.
- name: Run the playbook explain from {{ [question.from, question.to] | join(' to ') }}
  ansible.builtin.command:
    argv: "{{ ['ansible-playbook', 'northbound.ovn.explain', '--extra-vars=' ~ lab_question | combine(lab_service) | to_json] + lab_inventories }}"
  register: lab_run
  changed_when: false # the playbook changes nothing
  environment: "{{ lab_output | combine({'ANSIBLE_SHOW_CUSTOM_STATS': 'true', 'ANSIBLE_CALLBACK_RESULT_FORMAT': 'json'}) }}"
  delegate_to: localhost
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_question: {ovn_explain_from: "{{ question.from }}", ovn_explain_to: "{{ question.to }}"}
    lab_service: "{{ {'ovn_explain_port': question.port} if question.port is defined else {'ovn_explain_protocol': 'icmp'} }}"

- name: Check the answer
  ansible.builtin.assert:
    that:
      - lab_explained.connects == (question.cause is undefined)
      - question.cause | default('none') == lab_explained.cause.code | default('none')
      - question.cause is defined or lab_explained.faults | rejectattr('code', 'eq', 'delay') | length == 0 # a busy machine delays packets
    success_msg: "{{ lab_explained.summary }}"
    fail_msg: "{{ lab_explained.summary }}"
  vars:
    lab_explained: "{{ (lab_run.stdout | regex_search('RUN: (.*)', '\\1') | first | from_json).ovn_explanation }}"
