---
# Converts the restored database `__ovn_restored`, if its backup is from before an upgrade. ovn-northd needs the schema of its own release.
- name: Read the schema of {{ __ovn_restored }}
  northbound.ovn.ovsdb_cluster_info:
    database: "{{ __ovn_restored }}"
  register: __ovn_server

- name: Convert the database
  when: __ovn_server.cluster.schema.version is version(__ovn_server.cluster.schema.wanted | default('0', true), '<')
  block:
    - name: Convert the database to the schema of the installed release
      northbound.ovn.ovsdb_schema:
        database: "{{ __ovn_restored }}"
        timeout: 1800

    - name: Restart a standalone server, which still announces the old schema
      ansible.builtin.include_tasks: restart_server.yml
      loop: "{{ __ovn_names_databases.ovn_central | selectattr('name', 'eq', __ovn_restored) }}"
      loop_control:
        label: "{{ item.name }}"
      when: not __ovn_server.cluster.status
