---
- name: Plan the members of the databases
  ansible.builtin.include_tasks:
    file: preflight.yml
    apply:
      tags: [ovn_databases_preflight, always]
  when: not __ovn_databases_planned | default(false)
  tags: [ovn_databases_preflight, always]

- name: Filter the database ports
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall
    tasks_from: protect_databases
    apply:
      tags: [ovn_databases_install]
  when: __ovn_names_does_site_steps
  tags: [ovn_databases_install]

- name: Install the database servers
  ansible.builtin.import_tasks: install.yml
  tags: [ovn_databases_install]

- name: Configure the members of the databases
  ansible.builtin.import_tasks: configure.yml
  tags: [ovn_databases_configure]

- name: Start and restart the database servers
  ansible.builtin.import_tasks: service.yml
  tags: [ovn_databases_service]

- name: Configure Pacemaker to run the database servers
  ansible.builtin.include_tasks:
    file: pacemaker.yml
    apply: {tags: [ovn_databases_service]}
  when: __ovn_databases_pair
  tags: [ovn_databases_service]

- name: Schedule the database backups
  ansible.builtin.import_tasks: backup.yml
  tags: [ovn_databases_backup]

- name: Verify the database servers
  ansible.builtin.import_tasks: verify.yml
  when:
    - not ansible_check_mode
    - ovn_databases_state == 'present'
  tags: [ovn_databases_verify]
