---
# Makes all servers reject the certificates of the hosts __ovn_pki_removed_hosts. It can run on any host. With __ovn_pki_has_left, an earlier lock-out is
# enough. With __ovn_pki_closes_connections, the clients must connect again. The result is in __ovn_pki_lock_out.
- name: Lock out the certificates of removed hosts
  vars: {__ovn_pki_extends_ca: false}
  block:
    - name: Read the CA certificate
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_ca.yml"

    - name: Check that the CA can lock out the certificates
      ansible.builtin.fail:
        msg: >-
          The certificates of {{ __ovn_pki_removed_hosts | join(', ') }} are still valid, because the CA on {{ __ovn_pki_signer }} cannot be used:
          {{ __ovn_pki_authority.msg | default('') }} Correct this, and run the same command again.
      when:
        - __ovn_pki_authority is unreachable or __ovn_pki_authority is failed
        - __ovn_pki_signer not in __ovn_pki_removed_hosts # a lost host with the only CA must be removable

    - name: Exclude the certificates in the CA and on all servers
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/exclude.yml"
      when: __ovn_pki_authorities | length > 0

    - name: Report the servers that still accept the certificates
      northbound.ovn.internal_plan:
        name: lock_out_report
        given:
          hosts: "{{ __ovn_pki_removed_hosts }}"
          mode: "{{ ovn_pki_mode }}"
          has_ca: "{{ __ovn_pki_authorities | length > 0 }}"
          names: "{{ __ovn_pki_entries | default({}) | list }}"
          updates: "{{ __ovn_pki_servers_updated.results | default([]) }}"
      register: __ovn_pki_lock_out
