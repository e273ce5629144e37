---
# Rolls back the last change of an owner, on the central host that has its backup. With --check, it only shows the diff.
#
#   ansible-playbook northbound.ovn.undo -e ovn_owner=shop --check
#   ansible-playbook northbound.ovn.undo -e ovn_owner=shop
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]

- name: Roll back the last change of an owner
  hosts: ovn_central
  become: true
  gather_facts: false
  vars_files: [vars/databases.yml, vars/documents.yml]
  vars:
    __ovn_wait: "{{ ovn_undo_wait | default('hv', true) }}"
    __ovn_timeout: "{{ ovn_undo_timeout | default(120) }}"
  module_defaults:
    northbound.ovn.topology_history_info: "{{ __ovn_northbound }}"
    northbound.ovn.topology: "{{ __ovn_topology }}"
    northbound.ovn.sync: "{{ __ovn_both }}"
  tasks:
    - name: Check the variables
      northbound.ovn.plan:
        name: undo_settings
        given:
          owner: "{{ ovn_owner | default([], true) }}"
          user: "{{ __ovn_user }}"
          settings: "{{ __ovn_shared_settings | combine(__ovn_settings) }}"
      vars:
        __ovn_settings:
          ovn_undo_wait: "{{ __ovn_wait }}"
          ovn_undo_timeout: "{{ __ovn_timeout }}"
          ovn_undo_digest: "{{ ovn_undo_digest | default(false, awx_job_id is defined) }}" # a survey passes no answer as an empty variable
      register: __ovn_run
      run_once: true

    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: tasks/reachable.yml

    - name: Continue on the reachable central hosts
      ansible.builtin.meta: end_host
      when: inventory_hostname not in __ovn_reachable

    - name: Read the last change
      northbound.ovn.topology_history_info:
        owner: "{{ __ovn_run.owner }}"
        limit: 1
      register: __ovn_history
      run_once: true

    - name: Search for the backup of the change
      northbound.ovn.topology:
        owner: "{{ __ovn_run.owner }}"
        undo: true
        timeout: "{{ __ovn_timeout }}"
      register: __ovn_backup
      check_mode: true
      diff: false
      changed_when: false # only a search
      failed_when: false # the next tasks report it

    - name: Select the host that has the backup
      northbound.ovn.plan:
        name: undo_host
        reported: {backups: __ovn_backup}
        given:
          owner: "{{ __ovn_run.owner }}"
          changes: "{{ __ovn_history.changes }}"
      register: __ovn_undo
      run_once: true

    - name: Continue on the host that has the backup
      ansible.builtin.meta: end_host
      when: inventory_hostname != __ovn_undo.host

    - name: Roll back the change
      northbound.ovn.topology:
        owner: "{{ __ovn_run.owner }}"
        undo: true
        digest: "{{ ovn_undo_digest | default(omit, true) }}"
        user: "{{ __ovn_run.user }}"
        comment: "{{ ovn_undo_comment | default(omit, true) }}"
        timeout: "{{ __ovn_timeout }}"
      register: __ovn_result
      diff: true

    - name: Wait for the rollback
      when: __ovn_result is changed and __ovn_wait != 'none' and not ansible_check_mode
      block:
        - name: Wait until the rollback is in effect
          northbound.ovn.sync:
            wait: "{{ __ovn_wait }}"
            timeout: "{{ __ovn_timeout }}"
      rescue:
        - name: Report the failed wait
          ansible.builtin.fail:
            msg: >-
              The rollback is in the Northbound, but not confirmed to be in effect: {{ ansible_failed_result.msg }}.
              Do not run this playbook again: a second run would restore the change.

    - name: Publish the digest for the next job of an AWX workflow
      ansible.builtin.set_stats:
        data:
          ovn_undo_digest: "{{ __ovn_result.digest }}"
        aggregate: false
      when: ansible_check_mode

    - name: Show the next step
      ansible.builtin.debug:
        msg: "{{ __ovn_reviewed if ansible_check_mode else __ovn_done }}"
      vars:
        __ovn_reviewed: "To roll back this change and no other, add: -e ovn_undo_digest={{ __ovn_result.digest }}"
        __ovn_done: The change is rolled back. Revert it in your task or document too, or applying that again repeats the change.
