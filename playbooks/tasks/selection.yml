---
# The checks of plays/inventory.yml that only some playbooks ask for.
- name: Check that Pacemaker does not run the databases
  ansible.builtin.assert:
    that: hostvars[groups['ovn_central'] | first].ovn_databases_mode | default('raft') != 'active-backup'
    fail_msg: Nothing was changed. ovn_databases_mode is active-backup, which this playbook does not support.
    quiet: true
  run_once: true
  when: __ovn_not_with_pacemaker | default(false)

- name: Check that ovn_host is set
  ansible.builtin.assert:
    that: ovn_host | default('') | length > 0
    fail_msg: "ovn_host is not set. Name the host: -e ovn_host=NAME."
    quiet: true
  run_once: true
  when: __ovn_host_required | default(false)

- name: Check that the run includes all hosts
  ansible.builtin.assert:
    that: __ovn_missing | length == 0
    fail_msg: >-
      Nothing was changed. --limit '{{ ansible_limit | default('') }}' excludes {{ __ovn_missing[:5] | join(', ') }}, but this playbook removes OVN from all
      hosts. To remove single chassis, run northbound.ovn.remove_chassis -e ovn_host=NAME. For members of the databases, run northbound.ovn.remove_member.
    quiet: true
  run_once: true
  when: __ovn_run_on_all | default(false)
  vars:
    __ovn_missing: "{{ query('ansible.builtin.inventory_hostnames', 'ovn_central:ovn_chassis' ~ __ovn_others) | difference(__ovn_run_hosts) | sort }}"

# A pattern may exclude every host on purpose, as in ovn_chassis:!hv7. What it selects before that must exist.
- name: Check the host patterns
  ansible.builtin.assert:
    that: query('ansible.builtin.inventory_hostnames', __ovn_selected) | intersect(query('ansible.builtin.inventory_hostnames', item.value)) | length > 0
    fail_msg: >-
      {{ item.key }}: no host of {{ item.value if item.value != 'all' else 'the inventory' }} matches '{{ __ovn_pattern }}'. Correct the name, or
      add the host to the inventory.
    quiet: true
  when: __ovn_pattern | length > 0
  loop: "{{ __ovn_patterns | default({}) | dict2items }}"
  loop_control:
    label: "{{ item.key }}"
  run_once: true
  vars:
    __ovn_pattern: "{{ lookup('ansible.builtin.vars', item.key, default='') }}"
    __ovn_selected: "{{ __ovn_pattern | regex_replace('[:,]![^:,]*') }}"
