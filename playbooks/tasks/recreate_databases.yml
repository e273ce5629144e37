---
# Recreates the databases from the files that `__ovn_plan.source` names, and then their clusters. Newly installed hosts get everything that they lack.
# Run it on all central hosts that are not lost.
- name: Compare the central hosts with their settings
  ansible.builtin.import_tasks: compare_central.yml
  vars: {__ovn_databases_may_be_stopped: true}

- name: Give new hosts access to the clusters
  ansible.builtin.include_tasks: admit_members.yml
  when: __ovn_needs.access

# A host needs OVN's tools as soon as it has a database file.
- name: Install the database servers on new hosts
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_databases
    tasks_from: install
  when: __ovn_central_found.new

- name: Install the database files
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_databases
    tasks_from: replace.yml
  vars: &sources
    __ovn_databases_sources: "{{ __ovn_plan.source }}"

# Check mode ends here, because it has not installed the files that the clusters are created from.
- name: Create the clusters
  when: not ansible_check_mode
  block:
    - name: Create the clusters
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_databases
        tasks_from: "{{ __ovn_needs.installation | ternary('main', 'start') }}"
      vars: *sources

    - name: Read the schemas of the restored databases
      northbound.ovn.ovsdb_cluster_info:
        database: "{{ item }}"
      loop: "{{ __ovn_plan.source | dict2items | selectattr('value.host', 'eq', inventory_hostname) | map(attribute='key') }}"
      register: __ovn_schemas
      when: __ovn_from_backups | default(false)

    - name: Convert backups of an earlier release
      ansible.builtin.include_tasks: convert_restored.yml
      loop: "{{ __ovn_schemas.results | default([]) | northbound.ovn.internal_plan('older_schemas') }}"
      loop_control: {loop_var: __ovn_restored, label: "{{ __ovn_restored.item }}"}

    # ovn-northd rejects a database that is older than its copy until the copy is reset. The reset has no effect if it is connected.
    - name: Reset the database caches of ovn-northd
      ansible.builtin.shell:
        cmd: for database in nb sb; do ovn-appctl --timeout=10 -t ovn-northd "$database-cluster-state-reset"; done
      changed_when: false # it only drops a cache
      failed_when: false # a new host has no ovn-northd yet

    - name: Deploy ovn-northd
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_northd
      when: __ovn_needs.installation

    - name: Wait until ovn-northd has updated the Southbound
      northbound.ovn.sync:
        remotes: "{{ ovn_northd_nb_remotes }}"
        private_key: "{{ ovn_northd_private_key if ovn_northd_tls | bool else omit }}"
        certificate: "{{ ovn_northd_certificate if ovn_northd_tls | bool else omit }}"
        ca_cert: "{{ ovn_northd_ca_cert if ovn_northd_tls | bool else omit }}"
        wait: sb
        timeout: 300
      run_once: true
      when: not __ovn_needs.installation
