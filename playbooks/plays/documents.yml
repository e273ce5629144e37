---
# Reads the documents of the playbooks apply and drift, and chooses a central host.
#
#   __ovn_settings    further variables to check, by name
- name: Check the inventory
  ansible.builtin.import_playbook: inventory.yml
  vars:
    __ovn_run_on: [ovn_central]
    __ovn_needs_no_hosts: true

- name: Gather missing addresses
  ansible.builtin.import_playbook: addresses.yml
  vars:
    __ovn_needs_no_addresses: >-
      {{ groups['ovn_central'] | default([]) | map('extract', hostvars | default({}), 'ovn_northbound') | select('defined') | list | length > 0 }}

- name: Read the documents
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/documents.yml]
  tasks:
    - name: Prepare the run
      block:
        - name: Check the variables, and read the document of each owner
          northbound.ovn.internal_repository:
            step: read
            given:
              playbook: "{{ __ovn_playbook }}"
              directory: "{{ ovn_documents | default('documents', true) }}"
              order: "{{ ovn_owners | default([], true) }}"
              selected: "{{ ovn_owner | default([], true) }}"
              user: "{{ __ovn_user }}"
              revision: "{{ awx_project_revision | default('', true) }}"
              settings: "{{ __ovn_shared_settings | combine(__ovn_selection, __ovn_settings | default({})) }}"
          vars:
            __ovn_selection: # in a survey of AWX, an empty answer selects all owners
              ovn_owner: "{{ ovn_owner | default(false, awx_job_id is defined) }}"
              ovn_owners: "{{ ovn_owners | default(false, awx_job_id is defined) }}"
              ovn_documents_refuse_templates: "{{ ovn_documents_refuse_templates | default(__ovn_production) }}"
          register: __ovn_repository
          run_once: true

        - name: Select a central host
          ansible.builtin.import_tasks: ../tasks/central_host.yml
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
