---
# For northbound.ovn.convert: gives the members of a plain TCP cluster their TLS keys. Without keys they could not connect to a member that
# has moved to TLS. The servers restart one after the other; their addresses stay the same.
# Only its restarts are used: the plan refuses the addresses, which the playbook changes afterwards.
- name: Plan the restarts of the database servers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/plan.yml"
  vars: {__ovn_databases_refuse: false}

- name: Write the database servers' unit settings
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/install.yml"

- name: Restart the database servers
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/service.yml"
