---
# Tests the documents of all owners in a copy of the network, applies them, and tests the site. If a step fails, it rolls the changes back.
#
#   ansible-playbook northbound.ovn.apply --check --diff
#   ansible-playbook northbound.ovn.apply -e ovn_apply_digest=DIGEST
#
# docs/repository.md shows the directory of the documents, and the expectations.
- name: Read the documents
  ansible.builtin.import_playbook: plays/documents.yml
  vars:
    __ovn_settings:
      ovn_expectations: "{{ ovn_expectations | default([]) }}"
      ovn_apply_wait: "{{ ovn_apply_wait | default('hv', true) }}"
      ovn_apply_answer_by: "{{ ovn_apply_answer_by | default('auto', true) }}"
      ovn_apply_timeout: "{{ ovn_apply_timeout | default(120) }}"
      ovn_apply_only_own: "{{ ovn_apply_only_own | default(false) }}"
      # AWX passes a question of a survey that has no answer as an empty variable.
      ovn_apply_digest: "{{ ovn_apply_digest | default(false, awx_job_id is defined) }}"
      ovn_apply_prune_limit: "{{ ovn_apply_prune_limit | default(false, awx_job_id is defined) }}"

- name: Apply the documents
  hosts: ovn_central
  become: true
  gather_facts: false
  vars_files: [vars/databases.yml, vars/documents.yml]
  vars:
    __ovn_expectations: "{{ ovn_expectations | default([]) }}"
    __ovn_wait: "{{ ovn_apply_wait | default('hv', true) }}"
    __ovn_prune_limit: "{{ '' if ovn_apply_prune_limit | default('') is none else ovn_apply_prune_limit | default('') }}"
    __ovn_only_own: "{{ ovn_apply_only_own | default(false) }}"
    __ovn_comment: "{{ ovn_apply_comment | default(awx_project_revision | default(''), true) }}"
    __ovn_timeout: {timeout: "{{ ovn_apply_timeout | default(120) }}"}
  module_defaults:
    northbound.ovn.topology: "{{ __ovn_topology | combine(__ovn_timeout) }}"
    northbound.ovn.network: "{{ __ovn_topology | combine(__ovn_timeout) }}"
    northbound.ovn.topology_owner_info: "{{ __ovn_northbound | combine(__ovn_timeout) }}"
    northbound.ovn.sync: "{{ __ovn_both | combine(__ovn_timeout) }}"
    northbound.ovn.port_binding_info: "{{ __ovn_southbound | combine(__ovn_timeout) }}"
    northbound.ovn.reachability: "{{ __ovn_tests | combine(__ovn_timeout, {'answer_by': ovn_apply_answer_by | default('auto', true)}) }}"
  tasks:
    - name: Continue on the first reachable central host
      ansible.builtin.meta: end_host
      when: inventory_hostname != __ovn_reachable | first

    - name: Read the repository of each owner
      northbound.ovn.topology_owner_info:
      register: __ovn_known

    - name: Find the owners that have lost their directory
      ansible.builtin.import_tasks: tasks/repository.yml

    - name: Plan the changes
      ansible.builtin.include_tasks: tasks/plan_documents.yml

    - name: Test the documents in a copy
      when: __ovn_expectations | length > 0 and (ansible_check_mode or __ovn_changes.changing | length > 0)
      block:
        - name: Test the expectations in a copy of the network
          northbound.ovn.reachability:
            expectations: "{{ __ovn_expectations }}"
            network: "" # as on the site, a name that several networks have needs NETWORK/NAME
            with_earlier: "{{ (__ovn_document | dict2items('owner', 'document'))[:-1] }}"
            with: "{{ __ovn_document[__ovn_run.owners | last] }}"
            owner: "{{ __ovn_run.owners | last }}"
            exact: true
            managed_elsewhere: "{{ ovn_managed_elsewhere | default(omit, true) }}"
          register: __ovn_copy
      rescue:
        - name: Report the failed test
          ansible.builtin.fail:
            msg: "Nothing was changed. The test in a copy of the network failed: {{ ansible_failed_result.msg }}"

    # The module checks only the digest of the first change, and the test may have taken minutes.
    - name: Check the reviewed changes again
      ansible.builtin.include_tasks: tasks/plan_documents.yml
      when:
        - not ansible_check_mode and ovn_apply_digest | default('', true) | string | length > 0
        - __ovn_expectations | length > 0 and __ovn_changes.changing | length > 0 and __ovn_run.owners | length > 1

    - name: Publish the digest for the next job of an AWX workflow
      ansible.builtin.set_stats:
        data:
          ovn_apply_digest: "{{ __ovn_changes.digest }}"
        aggregate: false
      when: ansible_check_mode

    # A test also passes for a port that no chassis has bound, as that of a stopped workload. A change must not unbind such a port.
    - name: Read the bindings of the ports that must be reachable
      northbound.ovn.port_binding_info:
        ports: "{{ __ovn_needed }}"
      register: __ovn_before
      when: not ansible_check_mode and __ovn_needed | length > 0
      vars:
        __ovn_allowed: "{{ __ovn_copy.checks | default([]) | selectattr('expect', 'eq', 'allow') | list }}"
        __ovn_needed: "{{ (__ovn_allowed | map(attribute='sent_by') | list + __ovn_allowed | map(attribute='delivered_to') | flatten) | unique }}"

    - name: Change the site
      when: not ansible_check_mode
      block:
        - name: Start the lists of changes and rollbacks
          ansible.builtin.set_fact:
            __ovn_applied: []
            __ovn_rollbacks: {}

        - name: Apply the documents in their order
          ansible.builtin.include_tasks: tasks/apply_document.yml
          loop: "{{ __ovn_run.owners if __ovn_changes.changing else __ovn_repository.unmarked }}"
          loop_control:
            loop_var: __ovn_owner

        - name: Test the expectations on the site
          northbound.ovn.reachability:
            expectations: "{{ __ovn_expectations }}"
          when: __ovn_expectations | length > 0

        - name: Check the bindings
          when: __ovn_bound | length > 0
          vars:
            __ovn_bound: "{{ __ovn_before.ports | default([]) | selectattr('chassis') | map(attribute='logical_port') | list }}"
          block:
            - name: Read the bindings again
              northbound.ovn.port_binding_info:
                ports: "{{ __ovn_bound }}"
              register: __ovn_after

            - name: Check that the ports are still bound
              northbound.ovn.plan:
                name: lost_bindings
                given:
                  ports: "{{ __ovn_after.ports }}"
                refusal: ports that the expectations need are no longer bound to a chassis
      rescue:
        - name: Record the failure
          ansible.builtin.set_fact:
            __ovn_error: "{{ ansible_failed_result.msg }}"

        - name: Roll back the changes in reverse order
          ansible.builtin.include_tasks: tasks/roll_back_document.yml
          loop: "{{ __ovn_applied | selectattr('backup_file', 'defined') | selectattr('backup_file') | reverse | list }}"
          loop_control:
            loop_var: __ovn_change
            label: "{{ __ovn_change.owner }}"

        - name: Wait for the rollback
          northbound.ovn.sync:
            wait: "{{ __ovn_wait }}"
          register: __ovn_synced
          when: __ovn_wait != 'none' and __ovn_rollbacks.values() | selectattr('done', 'defined') | list | length > 0
          ignore_errors: true # the next task reports it

        - name: Report the failure and the rollback
          ansible.builtin.fail:
            msg: "{{ __ovn_applied | northbound.ovn.rollback_report(error=__ovn_error, rollbacks=__ovn_rollbacks, synced=__ovn_synced) }}"

    - name: Show the changes
      ansible.builtin.debug:
        msg: "{{ __ovn_changes.lines + [__ovn_tested] + ([__ovn_next] if ansible_check_mode else []) }}"
      vars:
        __ovn_tested: "{{ 'Expectations met: ' ~ __ovn_expectations | length if __ovn_expectations else 'Nothing was tested: ovn_expectations is empty.' }}"
        __ovn_next: "To apply this change and no other, add: -e ovn_apply_digest={{ __ovn_changes.digest }}"
