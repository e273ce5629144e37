---
# The first play of every playbook. It fails if the run has no host to work on: Ansible skips a play without hosts and reports success.
#
#   __ovn_run_on      host patterns; the run must include a host of each
#   __ovn_host_required: true    the playbook does not run without ovn_host
#   __ovn_run_on_all: true    the playbook refuses --limit if it excludes a host of the deployment
#   __ovn_not_with_pacemaker: true    the playbook does not support databases that Pacemaker runs
#   __ovn_reads_role_defaults: true    the playbook uses the variables of roles that it has imported
#   __ovn_applies_settings: true    a typo in the name of a group or variable stops the playbook
#   __ovn_only_reads: true    the playbook accepts the trial inventory of take_over
#   __ovn_needs_no_hosts: true    the playbook accepts a scratch site
#   __ovn_without_site: true    the run reads an archive, and needs no inventory
#   __ovn_patterns    variables that hold a host pattern, each with the hosts that it selects from
#
# It contacts no host, so it does not need their addresses. --limit would skip a play on localhost, so with --limit the play runs on the hosts that are
# left. If the inventory is empty as well, no play can run at all, and the error comes from `hosts`.
- name: Check the inventory
  hosts: "{{ 'localhost' if ansible_limit is not defined else 'all' if groups['all'] else undef(hint=__ovn_no_central) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  become: false
  tags: always
  vars_files: [../vars/hosts.yml, ../vars/backups.yml]
  vars:
    ansible_host: localhost
    __ovn_no_central: >-
      The inventory has no host in the group ovn_central. Put the hosts of the OVN databases (1, 3 or 5) into the group ovn_central, and the
      hypervisors and gateways into the group ovn_chassis.
  tasks:
    - name: Check the inventory
      when: not __ovn_without_site | default(false) | bool
      block:
        - name: Check the groups, the variables and the selected hosts
          northbound.ovn.internal_plan:
            name: inventory
            given:
              groups: "{{ groups }}"
              variables: "{{ groups['all'] | map('extract', hostvars) | map('select', 'match', 'ovn_') | map('list') | unique }}"
              key_paths: >-
                {%- set paths = [] -%}
                {%- for variables in groups['all'] | map('extract', hostvars) -%}
                {%-   for name in variables | select('match', __ovn_key_path_names) -%}
                {%-     set _ = paths.append({name: variables[name] | default('') | string}) -%}
                {%-   endfor -%}
                {%- endfor -%}
                {{ paths }}
              run:
                hosts: "{{ ansible_play_hosts_all if ansible_limit is defined else groups['all'] }}"
                limit: "{{ ansible_limit | default('') }}"
                no_central: "{{ __ovn_no_central }}"
                needed: "{{ __ovn_run_on }}"
                whole: "{{ 'ovn_central:ovn_chassis' ~ __ovn_others if __ovn_run_on_all | default(false) else '' }}"
                lacks_host: "{{ __ovn_host_required | default(false) and not ovn_host | default('') }}"
                has_pacemaker: "{{ __ovn_not_with_pacemaker | default(false) and 'active-backup' in __ovn_modes }}"
                reads_role_defaults: "{{ __ovn_reads_role_defaults | default(false) }}"
                changes_trial_site: "{{ ovn_take_over_trial | default(false) | bool and not __ovn_only_reads | default(false) }}"
                lacks_real_hosts: "{{ __ovn_scratch_hosts | length > 0 and not __ovn_needs_no_hosts | default(false) }}"
                applies_settings: "{{ __ovn_applies_settings | default(false) and not __ovn_part_of_operation | default(false) }}"
                pools: "{{ __ovn_pools }}"
                patterns: "{{ query('ansible.builtin.vars', *__ovn_pools, default='') }}"
          run_once: true
          vars:
            # Reading a variable runs its lookups, so the pattern must not match the user's own variables.
            __ovn_key_path_names: >-
              ovn_((tls|pki|pki_import|databases|northd|relay|controller_tls|vtep)_(private_key|certificate|ca_cert)|kubernetes_kubeconfig)$
            __ovn_pools: "{{ __ovn_patterns | default({}) }}"
            __ovn_scratch_hosts: >-
              {{ groups['ovn_central'] | default([]) | map('extract', hostvars) | map(attribute='ovn_scratch_environment', default='') | select | list }}
            __ovn_modes: >-
              {{ (groups['ovn_central'] | default([]))[:1] | map('extract', hostvars) | map(attribute='ovn_databases_mode', default='raft') | list }}
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
