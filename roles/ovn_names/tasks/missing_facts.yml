---
# Ansible runs a dependency only once in a play if one of its tasks was not skipped.
- name: Find the missing facts
  ansible.builtin.set_fact:
    __ovn_names_missing: "{{ ansible_facts | northbound.ovn.internal_plan('missing_facts', groups, hostvars) }}"
  tags: [always]

- name: Gather the missing facts
  ansible.builtin.include_tasks:
    file: "{{ role_path }}/tasks/gather.yml"
    apply:
      tags: [always]
  when: __ovn_names_missing.own or __ovn_names_missing.servers | length > 0
  tags: [always]
