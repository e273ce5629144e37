---
# Deploys OVN with the playbook of an earlier release, and stores there what users store: a network, a document with an owner, and a backup.
- name: Deploy OVN with an earlier release
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_release_root: "{{ lab_release_collections }}/ansible_collections/northbound/ovn"
  tasks:
    - name: Remove the files of earlier runs
      ansible.builtin.file:
        path: "{{ item }}"
        state: absent
      loop: ["{{ lab_release_root }}", "{{ lab_release_backups }}"]

    - name: Create the directory of the release
      ansible.builtin.file:
        path: "{{ lab_release_root }}"
        state: directory
        mode: "0755"

    - name: Extract the release from the history of the checkout
      ansible.builtin.shell:
        cmd: set -o pipefail; git archive {{ lab_release | quote }} | tar -x -C {{ lab_release_root | quote }}
        chdir: "{{ playbook_dir }}/../.."
        executable: /bin/bash
      changed_when: true

    - name: Deploy, store the network, and back up
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', item.playbook] + (ansible_inventory_sources | map('regex_replace', '^', '--inventory=')) + item.options | default([]) }}"
      environment: "{{ lab_release_environment }}"
      changed_when: true
      loop:
        - {playbook: "{{ lab_roles_playbook if lab_roles_only else 'northbound.ovn.deploy' }}"}
        - {playbook: "{{ playbook_dir }}/stored.yml"}
        - {playbook: northbound.ovn.backup, options: ["--extra-vars=ovn_backup_fetch={{ lab_release_backups }}"]}
      loop_control:
        label: "{{ item.playbook }}"
