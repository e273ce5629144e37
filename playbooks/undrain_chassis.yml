---
# Moves the gateways that drain_chassis has moved away back to their chassis.
#
#   ansible-playbook northbound.ovn.undrain_chassis -e ovn_host=gw1
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]
    __ovn_host_required: true

- name: Undrain chassis
  hosts: ovn_central
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/databases.yml, vars/chassis.yml]
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
  tasks:
    - name: Find the reachable central hosts
      ansible.builtin.import_tasks: tasks/reachable.yml

    - name: Continue on the first of them
      ansible.builtin.meta: end_host
      when: inventory_hostname != __ovn_reachable | first

    - name: Move the gateways back to the chassis
      northbound.ovn.chassis_drain:
        names: "{{ __ovn_chassis }}"
        state: absent
      register: __ovn_undrained

    - name: Show the gateways
      ansible.builtin.debug:
        msg:
          gateways: "{{ __ovn_undrained.carriers }}"
