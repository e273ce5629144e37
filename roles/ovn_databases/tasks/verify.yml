---
- name: Wait for the database servers to be in their clusters
  northbound.ovn.internal_ovsdb_member_info:
    databases: "{{ __ovn_databases_databases | map(attribute='name') }}"
    servers: "{{ (ovn_databases_mode == 'raft') | ternary(__ovn_databases_members | length, 0) }}"
    timeout: 60
  register: __ovn_databases_verified
  until: not __ovn_databases_pair or __ovn_databases_settled
  retries: 30
  delay: 2
  failed_when: __ovn_databases_verified.members is undefined # the next task reports the rest

- name: Verify the members, leader and election timer of the databases
  northbound.ovn.internal_plan:
    name: server_check
    reported: {found: __ovn_databases_verified.members}
    given:
      host: "{{ inventory_hostname }}"
      members: "{{ __ovn_databases_addresses }}"
      mode: "{{ ovn_databases_mode }}"
      election_timer: "{{ ovn_databases_election_timer }}"
    refusal: >-
      The database servers do not work as they should.{{ ' To add a member, remove serial from this play.' if __ovn_databases_in_batches else '' }}

- name: Verify the certificates that the database servers present
  northbound.ovn.tls_info:
    private_key: "{{ ovn_databases_private_key }}"
    certificate: "{{ ovn_databases_certificate }}"
    ca_cert: "{{ ovn_databases_ca_cert }}"
    # The virtual address presents the certificate of the active host.
    endpoints: >-
      {{ [] if __ovn_databases_verified.members.values() | selectattr('replication', 'eq', 'replicating') | list
         else [ovn_databases_listen_addresses | first] | northbound.ovn.internal_remotes(__ovn_databases_databases | map(attribute='ports') | flatten) }}
  register: __ovn_databases_tls
  when: ovn_databases_tls | bool

- name: Report the problems of the certificates
  ansible.builtin.fail:
    msg: "{{ (['The database servers do not present a valid certificate.'] + __ovn_databases_tls.problems) | join('\n') }}"
  when: __ovn_databases_tls.problems | default([]) | length > 0
