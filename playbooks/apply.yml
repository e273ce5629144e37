---
# Tests the documents of all owners in a sandbox, applies them, and tests the site. If a step fails, it rolls the changes back.
#
#   ansible-playbook northbound.ovn.apply --check --diff
#   ansible-playbook northbound.ovn.apply -e ovn_apply_digest=DIGEST
#
# docs/guides/git-repository.md shows the directory of the documents, and the expectations. plugins/plugin_utils/_task/repository/apply.py has the steps,
# and plugins/plugin_utils/_task/repository_variables.py has the variables.
- name: Read the documents
  ansible.builtin.import_playbook: plays/documents.yml
  vars:
    __ovn_playbook: apply

- name: Apply the documents
  hosts: "{{ __ovn_chosen_host }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [vars/central_host.yml, vars/databases.yml, vars/documents.yml]
  vars:
    __ovn_check_limit: "{{ (__ovn_repository.content.documents | length + 2) * (__ovn_repository.content.timeout | int + 30) }}"
  tasks:
    - name: Apply the documents
      block:
        - name: Change and test the site
          module_defaults: # not for the rescue, which must work even if one of these variables is wrong
            northbound.ovn.internal_repository:
              playbook: apply
              content: "{{ __ovn_repository.content }}"
              connection: "{{ __ovn_both }}"
              test_connection: "{{ __ovn_tests }}"
          block:
            - name: Compare, test and apply the documents
              northbound.ovn.internal_repository:
                step: run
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
