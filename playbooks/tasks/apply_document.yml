---
# Applies the document of __ovn_owner, and adds the result to __ovn_applied, also after a failure.
- name: Apply a document
  block:
    - name: Apply the document of {{ __ovn_owner }}
      northbound.ovn.topology:
        owner: "{{ __ovn_owner }}"
        document: "{{ __ovn_document[__ovn_owner] }}"
        exact: true
        prune_limit: "{{ __ovn_prune_limit if __ovn_prune_limit != '' else omit }}"
        only_own: "{{ __ovn_only_own }}"
        repository: "{{ __ovn_repository.repository }}"
        digest: "{{ __ovn_changes.guards[__ovn_owner] | default(omit) }}"
        backup: true
        wait: "{{ __ovn_wait }}"
        user: "{{ __ovn_run.user }}"
        comment: "{{ __ovn_comment | default(omit, true) }}"
      when: __ovn_owner not in __ovn_networks.owners
      register: __ovn_result

    - name: Apply the network {{ __ovn_owner }}
      northbound.ovn.network:
        prune_limit: "{{ __ovn_prune_limit if __ovn_prune_limit != '' else omit }}"
        only_own: "{{ __ovn_only_own }}"
        repository: "{{ __ovn_repository.repository }}"
        digest: "{{ __ovn_changes.guards[__ovn_owner] | default(omit) }}"
        backup: true
        wait: "{{ __ovn_wait }}"
        user: "{{ __ovn_run.user }}"
        comment: "{{ __ovn_comment | default(omit, true) }}"
      module_defaults:
        group/northbound.ovn.nb: "{{ __ovn_document[__ovn_owner] | from_json }}"
      when: __ovn_owner in __ovn_networks.owners
      register: __ovn_network_result
  always:
    - name: Record the result of {{ __ovn_owner }}
      ansible.builtin.set_fact:
        __ovn_applied: "{{ __ovn_applied + [(__ovn_network_result if __ovn_result is skipped else __ovn_result) | combine({'owner': __ovn_owner})] }}"
