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

- name: Prepare the site for empty databases
  ansible.builtin.include_tasks:
    file: forget.yml
    apply: {tags: [ovn_databases_configure]}
  when:
    - __ovn_databases_starts_empty
    - __ovn_databases_lost.clients | length > 0 or __ovn_databases_lost.retires_copies
  tags: [ovn_databases_configure]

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

- name: Back up databases that have no backup
  ansible.builtin.import_tasks: first_backup.yml
  tags: [ovn_databases_backup]

# A host that also stops being a chassis needs its certificate until the ovn_controller role has removed its rows.
- name: Lock out the certificates of the removed member
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
    tasks_from: depart
  vars:
    __ovn_pki_was_in_use: "{{ __ovn_databases_found.members.OVN_Southbound.storage != 'none' }}"
  when:
    - ovn_databases_state == 'absent'
    - ovn_databases_tls | bool and __ovn_databases_group == 'ovn_central'
    - not ('ovn_chassis' in group_names and ovn_controller_state | default('present') == 'absent')
