---
# The steps of lock_out.yml that need the CA.
- name: Choose the certificates to lock out
  ansible.builtin.set_fact:
    __ovn_pki_entries: >-
      {{ __ovn_pki_removed_hosts | northbound.ovn.internal_plan('lock_out_plan',
           hostvars, groups, __ovn_pki_authority.removed, __ovn_pki_has_left | default(false), __ovn_pki_removed_names | default([])) }}

- name: Update the CA and the servers, once for all hosts of the play
  vars:
    __ovn_pki_newly_removed: "{{ ansible_play_hosts | map('extract', hostvars, '__ovn_pki_entries') | select('defined') | combine }}"
  block:
    - name: Record the removed hosts in the CA
      ansible.builtin.import_tasks: "{{ role_path }}/tasks/update_ca.yml"

    - name: Check that the CA has recorded the removed hosts
      ansible.builtin.fail:
        msg: "The certificates are still valid, because the CA on {{ __ovn_pki_signer }} was not updated: {{ __ovn_pki_authority.msg | default('') }}"
      when: __ovn_pki_authorities | length == 0

    - name: Install the CA certificates that exclude the removed hosts
      northbound.ovn.internal_tls_rotation:
        step: refresh
        ca_cert: "{{ item.path }}"
        ca_cert_content: "{{ __ovn_pki_restricted if item.rejects_chassis else __ovn_pki_authorities | join('\n') }}"
      loop: "{{ hostvars | northbound.ovn.internal_plan('server_trust_files', groups, ovn_pki_ca_cert) }}"
      loop_control:
        label: "{{ item.path }}"
      delegate_to: "{{ item.host }}"
      run_once: true
      register: __ovn_pki_servers_updated
      ignore_unreachable: true
      ignore_errors: true # lock_out.yml reports these servers
      when: item.host not in groups['ovn_unreachable'] | default([])

    # A server checks a certificate only when a connection begins.
    - name: Close the connections of all clients, which then connect again
      ansible.builtin.command:
        cmd: ovs-appctl --timeout=30 -t /run/ovn/{{ item.1 }}.ctl ovsdb-server/reconnect
        removes: /run/ovn/{{ item.1 }}.ctl
      loop: >-
        {{ __ovn_pki_servers_updated.results | select('changed') | map(attribute='item.host') | unique
           | product(['ovnnb_db', 'ovnsb_db', 'ovnsb_relay_db']) }}
      delegate_to: "{{ item.0 }}"
      run_once: true
      failed_when: false # a killed server leaves its socket, and has no connections
      when: __ovn_pki_closes_connections | default(false)

    - name: Copy the CA to the central hosts
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/copy_ca.yml"
      vars: {__ovn_pki_copies_to_all: true}
      when: __ovn_pki_holders | length > 1
