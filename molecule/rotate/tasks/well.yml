---
# The health check of a deployment without problems, as text and as JSON.
- name: Run the health check
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: health, options: ["--extra-vars=ovn_health_file={{ lab_cache }}/health.json"]}}

- name: Check that the report has no problem and covers every part
  ansible.builtin.assert:
    that:
      - lab_health.healthy
      - lab_health.state is contains('3 of 3 chassis are up to date')
      - lab_health.state | select('search', '3 of 3 servers respond') | length == 2
      - lab_health.state | select('search', 'ovn-northd is active on c') | length == 1
      - lab_run.stdout is search('ok       3 of 3 chassis')
    fail_msg: "{{ lab_health | to_nice_json }}"
  vars:
    lab_health: "{{ lookup('ansible.builtin.file', lab_cache ~ '/health.json') | from_json }}"
