---
# Computes the change of each owner, and fails if a document is refused or a change is not the reviewed one.
- name: Compare the documents with the Northbound
  northbound.ovn.topology:
    owner: "{{ item }}"
    document: "{{ __ovn_document[item] }}"
    exact: true
    prune_limit: "{{ __ovn_prune_limit if __ovn_prune_limit != '' else omit }}"
    only_own: "{{ __ovn_only_own }}"
    repository: "{{ __ovn_repository.repository }}"
  loop: "{{ __ovn_run.owners }}"
  when: item not in __ovn_networks.owners
  register: __ovn_planned
  check_mode: true
  changed_when: ansible_check_mode and __ovn_planned is changed
  ignore_errors: true # the last task fails

- name: Compare the networks in short form with the Northbound
  northbound.ovn.network:
    prune_limit: "{{ __ovn_prune_limit if __ovn_prune_limit != '' else omit }}"
    only_own: "{{ __ovn_only_own }}"
    repository: "{{ __ovn_repository.repository }}"
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_document[item] | from_json }}"
  loop: "{{ __ovn_run.owners }}"
  when: item in __ovn_networks.owners
  register: __ovn_planned_networks
  check_mode: true
  diff: "{{ ansible_check_mode and ansible_diff_mode }}" # otherwise, the task that applies the network shows it
  changed_when: ansible_check_mode and __ovn_planned_networks is changed
  ignore_errors: true # the next task fails

- name: Check the changes
  northbound.ovn.plan:
    name: document_changes
    given:
      planned: "{{ __ovn_compared }}"
      reviewed: "{{ ovn_apply_digest | default('', true) }}"
      abandoned: "{{ __ovn_repository.abandoned }}"
  register: __ovn_changes
