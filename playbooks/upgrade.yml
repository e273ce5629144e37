---
# Upgrades a running deployment to the OVN release that the hosts' package sources offer, while traffic flows: by OVN's rolling procedure if the two
# releases allow it, otherwise by its fail-safe procedure. If a run is interrupted, run it again; it continues where it stopped.
# On Enterprise Linux, ovn_release and ovn_openvswitch_release name the new releases.
#
#   ansible-playbook northbound.ovn.upgrade --check     shows the plan, and what must be fixed first
#   ansible-playbook northbound.ovn.upgrade
#
# docs/reference/playbooks.md lists the variables that select the release and the chassis.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central:ovn_chassis]
    __ovn_patterns: {ovn_upgrade_chassis: ovn_chassis}

- name: Plan the upgrade, and back up the databases
  ansible.builtin.import_playbook: plays/upgrade_plan.yml

- name: Upgrade chassis before the databases
  ansible.builtin.import_playbook: plays/upgrade_chassis.yml
  vars: {__ovn_phase: first}

- name: Upgrade the databases and ovn-northd
  ansible.builtin.import_playbook: plays/upgrade_central.yml

- name: Upgrade relays and the interconnection
  ansible.builtin.import_playbook: plays/upgrade_others.yml

- name: Upgrade chassis after the databases
  ansible.builtin.import_playbook: plays/upgrade_chassis.yml
  vars: {__ovn_phase: last}

- name: Verify the upgrade
  ansible.builtin.import_playbook: plays/upgrade_verify.yml

- name: Report the result
  hosts: ovn_central:{{ ovn_upgrade_chassis | default('ovn_chassis') }}{{ __ovn_others }}
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/hosts.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('upgrade_answer', __ovn_upgrade | default({}), __ovn_left | default({}), __ovn_excluded) }}"
      run_once: true
      vars:
        __ovn_excluded: "{{ groups['ovn_chassis'] | default([]) | reject('in', ansible_play_hosts_all) | list }}"
