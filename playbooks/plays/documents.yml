---
# Reads the documents of the playbooks apply and drift, and finds the reachable central hosts.
#
#   __ovn_settings    further variables to check, by name
- name: Check the inventory
  ansible.builtin.import_playbook: inventory.yml
  vars:
    __ovn_run_on: [ovn_central]

- name: Read the documents
  hosts: ovn_central
  become: true
  gather_facts: false
  vars_files: [../vars/documents.yml]
  tasks:
    - name: Check the variables, and list the owners
      northbound.ovn.plan:
        name: document_settings
        given:
          directory: "{{ ovn_documents | default('documents', true) }}"
          order: "{{ ovn_owners | default([], true) }}"
          selected: "{{ ovn_owner | default([], true) }}"
          user: "{{ __ovn_user }}"
          settings: "{{ __ovn_shared_settings | combine(__ovn_settings | default({})) }}"
      register: __ovn_run
      run_once: true

    # Ansible passes a JSON text to a module faster than a dictionary.
    - name: Read the document of each owner
      ansible.builtin.set_fact:
        __ovn_document: "{{ dict(__ovn_run.owners | zip(query('northbound.ovn.document', *__ovn_run.directories) | map('to_json'))) }}"
      run_once: true

    - name: Find the networks in short form
      northbound.ovn.plan:
        name: document_networks
        given:
          documents: "{{ __ovn_document }}"
      register: __ovn_networks
      run_once: true

    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: ../tasks/reachable.yml
