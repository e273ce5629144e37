---
# Restores the backup of __ovn_change, unless the owner's rows have changed again, and adds the outcome to __ovn_rollbacks.
# The order of the tasks leaves no gap: the comparison finds changes before it, and the digest refuses later ones.
- name: Roll back a document
  vars:
    __ovn_is_overtaken: "{{ __ovn_later is changed or __ovn_later_network is changed }}"
  block:
    - name: Plan the rollback of {{ __ovn_change.owner }}
      northbound.ovn.topology:
        owner: "{{ __ovn_change.owner }}"
        src: "{{ __ovn_change.backup_file }}"
        exact: true
        prune_limit: 100%
      register: __ovn_restore
      check_mode: true
      changed_when: false # only a plan

    - name: Search for later changes in the rows of {{ __ovn_change.owner }}
      northbound.ovn.topology:
        owner: "{{ __ovn_change.owner }}"
        document: "{{ __ovn_document[__ovn_change.owner] }}"
        exact: true
        prune_limit: 100%
      when: __ovn_change.owner not in __ovn_networks.owners
      register: __ovn_later
      check_mode: true
      diff: true

    - name: Search for later changes in the network {{ __ovn_change.owner }}
      northbound.ovn.network:
        prune_limit: 100%
      module_defaults:
        group/northbound.ovn.nb: "{{ __ovn_document[__ovn_change.owner] | from_json }}"
      when: __ovn_change.owner in __ovn_networks.owners
      register: __ovn_later_network
      check_mode: true
      diff: true

    # Without wait: what has delayed the change would also make a written rollback fail.
    - name: Restore the backup of {{ __ovn_change.owner }}
      northbound.ovn.topology:
        owner: "{{ __ovn_change.owner }}"
        src: "{{ __ovn_change.backup_file }}"
        exact: true
        prune_limit: 100%
        digest: "{{ __ovn_restore.digest }}"
        user: "{{ __ovn_run.user }}"
        comment: "{{ ['Automatic rollback', __ovn_comment] | select | join(': ') }}"
      when: not __ovn_is_overtaken

    - name: Record the rollback of {{ __ovn_change.owner }}
      ansible.builtin.set_fact:
        __ovn_rollbacks: "{{ __ovn_rollbacks | combine({__ovn_change.owner: {'overtaken' if __ovn_is_overtaken else 'done': true}}) }}"
  rescue:
    - name: Record the failed rollback of {{ __ovn_change.owner }}
      ansible.builtin.set_fact:
        __ovn_rollbacks: "{{ __ovn_rollbacks | combine({__ovn_change.owner: {'error': ansible_failed_result.msg}}) }}"
