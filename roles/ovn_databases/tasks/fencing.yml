---
- name: Read the fencing and the votes of the Pacemaker cluster
  ansible.builtin.command:
    cmd: "{{ item }}"
  loop: [crm_mon --one-shot --output-as=xml, corosync-quorumtool -s]
  environment: {LC_ALL: C}
  register: __ovn_databases_fencing
  changed_when: false # it only reads
  failed_when: __ovn_databases_fencing.stdout | length == 0 # without a quorum, corosync-quorumtool exits with 2
  check_mode: false
  run_once: true

- name: Check that only one server can be active
  northbound.ovn.internal_plan:
    name: fencing_check
    given:
      status: "{{ __ovn_databases_fencing.results[0].stdout }}"
      quorum: "{{ __ovn_databases_fencing.results[1].stdout }}"
    refusal: No database was changed.
  run_once: true
