---
# The roles alone have built the site that deploy would build.
- name: Check that a chassis cannot write the Northbound or the unrestricted Southbound
  ansible.builtin.command:
    argv: "{{ [item.program, '--timeout=300', '--db=' ~ item.remotes | join(',')] + lab_sbctl[2:] + ['set', item.table, '.', 'external_ids:lab=h1'] }}"
  register: lab_write
  changed_when: false
  failed_when: lab_write.rc == 0 or 'Connection refused' not in lab_write.stderr
  delegate_to: h1
  loop:
    - {program: ovn-nbctl, table: NB_Global, remotes: "{{ lab_nb.remotes }}"}
    - {program: ovn-sbctl, table: SB_Global, remotes: "{{ lab_remotes | map('regex_replace', '$', ':16642') }}"}
  loop_control:
    label: "{{ item.table }}"

- name: Check that deploy would change nothing
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--check, --diff], changes: false}}
