---
# Reads the documents of the playbooks apply and drift, and chooses a central host.
#
#   __ovn_playbook    apply or drift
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
  tasks:
    - name: Prepare the run
      block:
        - name: Check the variables, and read the document of each owner
          northbound.ovn.internal_repository:
            playbook: "{{ __ovn_playbook }}"
            step: read
          register: __ovn_repository
          run_once: true

        - name: Select a central host
          ansible.builtin.import_tasks: ../tasks/central_host.yml
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
