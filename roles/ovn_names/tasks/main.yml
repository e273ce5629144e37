---
# A dependency runs before Ansible validates the arguments of a role, and some defaults of these arguments need facts. Unlike a condition, the choice of the
# file costs the collection's playbooks no task.
# Ansible warns about an empty file, so nothing.json has an empty block, which ansible-lint cannot parse as YAML.
- name: Gather the facts that the roles need
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/{{ 'nothing.json' if __ovn_in_playbook | default(false) else 'missing_facts.yml' }}"
