---
- name: Shape the site as kolla-ansible deploys it
  hosts: ovn_central:virtual
  gather_facts: false
  tasks:
    - name: Store the addresses for clients in the databases
      ansible.builtin.command: "{{ item.program }} --no-leader-only --db=unix:/run/ovn/{{ item.socket }}.sock set-connection ptcp:{{ item.port }}"
      changed_when: true
      loop:
        - {program: ovn-nbctl, socket: ovnnb_db, port: 6641}
        - {program: ovn-sbctl, socket: ovnsb_db, port: 6642}
      loop_control:
        label: "{{ item.port }}"
      when: inventory_hostname == 'c1'

    - name: Replace the daemons
      ansible.builtin.include_tasks: tasks/kolla.yml
