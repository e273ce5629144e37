---
# Tests the documents of all owners in a sandbox, applies them, and tests the site. If a step fails, it rolls the changes back.
#
#   ansible-playbook northbound.ovn.apply --check --diff
#   ansible-playbook northbound.ovn.apply -e ovn_apply_digest=DIGEST
#
# docs/guides/git-repository.md shows the directory of the documents, and the expectations. plugins/plugin_utils/_task/repository/apply.py has the steps.
- name: Read the documents
  ansible.builtin.import_playbook: plays/documents.yml
  vars:
    __ovn_playbook: apply
    __ovn_settings:
      ovn_expectations: "{{ ovn_expectations | default([]) }}"
      ovn_apply_wait: "{{ ovn_apply_wait | default('hv', true) }}"
      ovn_apply_answer_by: "{{ ovn_apply_answer_by | default('auto', true) }}"
      ovn_apply_timeout: "{{ ovn_apply_timeout | default(120) }}"
      ovn_protect_running: "{{ ovn_protect_running | default(false) }}"
      ovn_apply_refuse_stale: "{{ ovn_apply_refuse_stale | default(false) }}"
      ovn_apply_only_own: "{{ ovn_apply_only_own | default(false) }}"
      # AWX passes a question of a survey that has no answer as an empty variable.
      ovn_apply_digest: "{{ ovn_apply_digest | default(false, awx_job_id is defined) }}"
      ovn_apply_prune_limit: "{{ ovn_apply_prune_limit | default(false, awx_job_id is defined) }}"

- name: Apply the documents
  hosts: "{{ __ovn_chosen_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/central_host.yml, vars/databases.yml, vars/documents.yml]
  vars:
    __ovn_timeout: {timeout: "{{ ovn_apply_timeout | default(120) }}"}
    __ovn_check_limit: "{{ (__ovn_repository.content.documents | length + 2) * (__ovn_timeout.timeout | int + 30) }}"
  tasks:
    - name: Apply the documents
      block:
        - name: Change and test the site
          module_defaults: # not for the rescue, which must work even if one of these variables is wrong
            northbound.ovn.internal_repository:
              content: "{{ __ovn_repository.content }}"
              given:
                diff: "{{ ansible_diff_mode }}"
                expectations: "{{ ovn_expectations | default([]) }}"
                digest: "{{ ovn_apply_digest | default('', true) }}"
                prune_limit: "{{ '' if ovn_apply_prune_limit | default('') is none else ovn_apply_prune_limit | default('') }}"
                only_own: "{{ ovn_apply_only_own | default(__ovn_production) }}"
                refuse_stale: "{{ ovn_apply_refuse_stale | default(__ovn_production) }}"
                allow_reverts: "{{ ovn_allow_reverts | default([], true) }}"
                repository: "{{ ovn_documents_repository | default('', true) }}"
                probe_uplinks: "{{ ovn_apply_probe_uplinks | default(true) | string | lower not in ['false', 'no', 'off', '0'] }}"
                is_scratch_site: "{{ ovn_scratch_environment is defined }}"
                wait: "{{ ovn_apply_wait | default('hv', true) }}"
                comment: "{{ ovn_apply_comment | default(awx_project_revision | default(''), true) }}"
                protect_running: "{{ ovn_protect_running | default(__ovn_production) }}"
                allow_interruptions: "{{ ovn_allow_interruptions | default([], true) }}"
              defaults:
                topology: "{{ __ovn_topology | combine(__ovn_timeout) }}"
                reachability: "{{ __ovn_tests | combine(__ovn_timeout, {'answer_by': ovn_apply_answer_by | default('auto', true)}) }}"
          block:
            - name: Compare, test and apply the documents
              northbound.ovn.internal_repository:
                step: apply
              register: __ovn_outcome
              diff: true # a change of others that prevents a rollback is shown also without --diff
              timeout: "{{ __ovn_check_limit if ansible_check_mode else 0 }}" # no limit may end a run between its change and the rollback

            - name: Probe the new next hops, and continue
              ansible.builtin.include_tasks: tasks/probe_next_hops.yml
              when: __ovn_outcome.pending | length > 0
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
