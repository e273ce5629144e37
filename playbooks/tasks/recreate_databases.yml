---
# Recreates the databases from the files that `__ovn_plan.source` names, and then their clusters. Newly installed hosts get everything that they lack.
# Run it on all central hosts that are not lost.
- name: Issue the host certificate
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_pki
  when: ovn_tls | default(true) | bool

# A new host joins the clusters only if the others admit it.
- name: Open the firewalls to all members
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_firewall

- name: Install the database files
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_databases
    tasks_from: replace.yml
  vars: &sources
    __ovn_databases_sources: "{{ __ovn_plan.source }}"

- name: Exclude lost hosts from the deployment
  ansible.builtin.set_fact:
    ovn_databases_state: absent
  loop: "{{ __ovn_lost }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  run_once: true

# Check mode ends here, because it has not installed the files that the clusters are created from.
- name: Create the clusters
  when: not ansible_check_mode
  block:
    - name: Create the clusters
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_databases
      vars: *sources

    - name: Convert backups of an earlier release
      ansible.builtin.include_tasks: convert_restored.yml
      loop: "{{ __ovn_plan.source | list }}"
      loop_control: {loop_var: __ovn_restored}
      when: __ovn_from_backups | default(false) and __ovn_plan.source[__ovn_restored].host == inventory_hostname

    # ovn-northd rejects a database that is older than its copy until the copy is reset. The reset has no effect if it is connected.
    - name: Reset the database caches of ovn-northd
      ansible.builtin.command: ovn-appctl --timeout=10 -t ovn-northd {{ item }}-cluster-state-reset
      changed_when: false
      failed_when: false
      loop: [nb, sb]

    - name: Deploy ovn-northd
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_northd
