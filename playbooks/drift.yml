---
# Shows how the Northbound differs from the documents, and fails if it does. It changes nothing, also without --check.
#
#   ansible-playbook northbound.ovn.drift
- name: Read the documents
  ansible.builtin.import_playbook: plays/documents.yml

- name: Detect drift
  hosts: ovn_central
  become: true
  gather_facts: false
  vars_files: [vars/databases.yml, vars/documents.yml]
  module_defaults:
    northbound.ovn.topology: "{{ {'timeout': 120} | combine(__ovn_topology) }}"
    northbound.ovn.network: "{{ {'timeout': 120} | combine(__ovn_topology) }}"
    northbound.ovn.topology_owner_info: "{{ {'timeout': 120} | combine(__ovn_northbound) }}"
  tasks:
    - name: Continue on the first reachable central host
      ansible.builtin.meta: end_host
      when: inventory_hostname != __ovn_reachable | first

    - name: Compare the documents with the Northbound
      northbound.ovn.topology:
        owner: "{{ item }}"
        document: "{{ __ovn_document[item] }}"
        exact: true
        prune_limit: 100%
      loop: "{{ __ovn_run.owners }}"
      when: item not in __ovn_networks.owners
      register: __ovn_planned
      check_mode: true
      diff: true
      ignore_errors: true # the last task fails

    - name: Compare the networks in short form with the Northbound
      northbound.ovn.network:
        prune_limit: 100%
      module_defaults:
        group/northbound.ovn.nb: "{{ __ovn_document[item] | from_json }}"
      loop: "{{ __ovn_run.owners }}"
      when: item in __ovn_networks.owners
      register: __ovn_planned_networks
      check_mode: true
      diff: true
      ignore_errors: true # the next task fails

    - name: Read the rules of others, and the repository of each owner
      northbound.ovn.topology_owner_info:
        owners: "{{ __ovn_run.owners }}"
        managed_elsewhere: "{{ ovn_managed_elsewhere | default(omit, true) }}"
      register: __ovn_known

    - name: Find the owners that have lost their directory
      ansible.builtin.import_tasks: tasks/repository.yml

    - name: Check that the Northbound matches the documents
      northbound.ovn.plan:
        name: document_drift
        given:
          planned: "{{ __ovn_compared }}"
          foreign_rules: "{{ __ovn_known.foreign_rules }}"
          trusted: "{{ ovn_drift_trusted | default([], true) }}"
          abandoned: "{{ __ovn_repository.abandoned }}"
        refusal: The Northbound does not match the documents.
