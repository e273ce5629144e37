---
# A dependency runs before Ansible validates the arguments of a role, and some defaults of these arguments need facts. Unlike a condition, the choice of the
# file costs the collection's playbooks no task.
- name: Gather the facts that the roles need
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/{{ 'nothing' if __ovn_in_playbook | default(false) else 'missing_facts' }}.yml"
