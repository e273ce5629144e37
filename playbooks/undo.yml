---
# Rolls back the last change of an owner, on the central host that has its backup. With --check, it only shows the diff.
#
#   ansible-playbook northbound.ovn.undo -e ovn_owner=shop --check
#   ansible-playbook northbound.ovn.undo -e ovn_owner=shop
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]
    __ovn_needs_no_hosts: true

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Prepare the rollback
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  tasks:
    - name: Prepare the run
      block:
        - name: Check the variables
          northbound.ovn.internal_repository:
            playbook: undo
            step: read
          register: __ovn_repository
          run_once: true

        - name: Select a central host
          ansible.builtin.import_tasks: tasks/central_host.yml
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Find the last change of the owners
  hosts: "{{ __ovn_responding_hosts }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/central_host.yml, vars/databases.yml, vars/documents.yml]
  tasks:
    - name: Find the change and its backups
      block:
        - name: Search for the backups of the change
          northbound.ovn.internal_repository:
            playbook: undo
            step: find_backups
            content: "{{ __ovn_repository.content }}"
            connection: "{{ __ovn_both }}"
          register: __ovn_search
          failed_when: false # the next task reports it

        - name: Select the host that has the backups
          northbound.ovn.internal_plan:
            name: undo_host
            reported: {searches: __ovn_search}
          register: __ovn_undo
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Roll back the last change of the owners
  hosts: "{{ __ovn_backup_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/central_host.yml, vars/databases.yml, vars/documents.yml]
  tasks:
    - name: Restore the backups
      block:
        - name: Roll back the change
          northbound.ovn.internal_repository:
            playbook: undo
            content: "{{ __ovn_repository.content }}"
            connection: "{{ __ovn_both }}"
            search: "{{ __ovn_undo.search }}"
          register: __ovn_outcome
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: End with the answer
      ansible.builtin.import_tasks: tasks/answer.yml
      vars:
        __ovn_answer:
          lines: "{{ __ovn_outcome.lines + __ovn_choice.lines }}"
          failure: "{{ __ovn_outcome.failure }}"
          artifacts: "{{ __ovn_outcome.artifacts }}"
