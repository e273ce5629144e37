---
# Issues new keys and certificates for hosts, or replaces the CA on all hosts. No daemon restarts, and no connection ends. If a run is interrupted, run
# it again; it continues where it stopped.
#
#   ansible-playbook northbound.ovn.rotate_certificates
#   ansible-playbook northbound.ovn.rotate_certificates -e ovn_rotate_certificates_authority=true     replaces the CA
#   ansible-playbook northbound.ovn.rotate_certificates -e ovn_rotate_certificates_leaked=true        makes all previous certificates invalid
#
# The last command is for leaked keys and stolen hosts. It also ends the connections that were opened with previous certificates.
# docs/guides/certificates.md describes the steps, and how to use certificates from another CA.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: ["{{ ovn_host | default('ovn_central:ovn_chassis', true) }}"]
    __ovn_patterns: {ovn_host: "ovn_central:ovn_chassis{{ __ovn_others }}"}

- name: Prepare the new certificates
  hosts: ovn_central:ovn_chassis{{ __ovn_others }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: true
  gather_subset: ["!all", network]
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/certificates.yml]
  tasks:
    - name: Refuse wrong variables
      block:
        - name: Check that the deployment uses certificates
          ansible.builtin.assert:
            that: __ovn_names_tls
            fail_msg: ovn_tls is false, so the deployment has no certificates. Set it to true and run northbound.ovn.convert first.
            quiet: true
          run_once: true

        # The last step restarts the members of the clusters, which one lost member can prevent.
        - name: Check that no lost host is a member of the databases
          ansible.builtin.assert:
            that: __ovn_lost_members | length == 0
            fail_msg: >-
              Nothing was changed. ovn_rotate_certificates_lost has central hosts: {{ __ovn_lost_members | join(', ') }}. Remove them from the databases
              with northbound.ovn.remove_member {{ __ovn_lost_members | northbound.ovn.internal_plan('host_option') }}, and from the group ovn_central.
              Then run this playbook again.
            quiet: true
          run_once: true
          when: __ovn_pki_leaked
          vars:
            __ovn_lost_members: "{{ ovn_rotate_certificates_lost | default('') | split(',') | intersect(groups['ovn_central']) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

    - name: Prepare the new certificates
      block:
        - name: Issue the new certificates, and check that every host would accept them
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: renew
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: No certificate was activated in this run.
            __ovn_others_continue: true

    - name: Exclude unreachable hosts
      ansible.builtin.import_tasks: tasks/unreachable.yml

# A leaked host key could decrypt the copy.
- name: Copy the next CA
  ansible.builtin.import_playbook: plays/copy_ca.yml
  when: not ovn_rotate_certificates_leaked | default(false) | bool

# From here on, one failure ends the run: each step requires that the previous one has been verified on every host.
- name: Trust the new CA beside the old one
  hosts: "{{ ovn_host | default('ovn_central:ovn_chassis' ~ __ovn_others, true) }}{{ __ovn_not_unreachable }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/certificates.yml]
  tasks:
    - name: Trust the new CA beside the old one
      block:
        - name: Trust both CAs
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: step
          vars:
            __ovn_pki_step: trust
          when: __ovn_pki_plan.replaces
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: Some hosts trust both CAs. The previous certificates are still in use.

- name: Activate the new certificates, on one host first
  hosts: "{{ ovn_host | default('ovn_central:ovn_chassis' ~ __ovn_others, true) }}{{ __ovn_not_unreachable }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  serial: [1, "100%"]
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/certificates.yml]
  tasks:
    - name: Activate the new certificates
      block:
        - name: Activate certificate and key
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: step
          vars:
            __ovn_pki_step: certificate
          when: not __ovn_pki_plan.replaces or ovn_rotate_certificates_steps | default(3) | int >= 2
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: Some hosts use their new certificates. The previous ones are still valid.

- name: Trust only the new CA
  hosts: "{{ ovn_host | default('ovn_central:ovn_chassis' ~ __ovn_others, true) }}{{ __ovn_not_unreachable }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/databases.yml, vars/certificates.yml, vars/together.yml]
  tasks:
    - name: Trust only the new CA
      when: __ovn_no_host_has_failed
      block:
        - name: Issue certificates from the new CA
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: succeed
          when:
            - __ovn_pki_plan.replaces
            - ovn_rotate_certificates_steps | default(3) | int >= 2

        - name: Remove the old CA
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: step
          vars:
            __ovn_pki_step: distrust
          when:
            - __ovn_pki_plan.replaces
            - ovn_rotate_certificates_steps | default(3) | int >= 3

        # The Southbound refuses new connections with its certificate of the old CA.
        - name: Replace the certificate of the switch with a hardware VTEP
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
          vars:
            ovn_pki_private_key: "{{ ovn_vtep_private_key | default('/etc/ovn/vtep/key.pem') }}"
            ovn_pki_certificate: "{{ ovn_vtep_certificate | default('/etc/ovn/vtep/cert.pem') }}"
            ovn_pki_common_name: "{{ ovn_vtep_switch }}"
            ovn_pki_northbound: false
            __ovn_pki_names_host: false
          when:
            - inventory_hostname in groups['ovn_vtep'] | default([])
            - ovn_pki_mode | default('authority') == 'authority'
            - __ovn_pki_plan.replaces
            - ovn_rotate_certificates_steps | default(3) | int >= 3
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: All hosts use their new certificates, but some still trust the old CA.

- name: Copy the new CA
  ansible.builtin.import_playbook: plays/copy_ca.yml

# From here on, only after a key has leaked.
- name: Replace the certificates of encrypted tunnels
  hosts: "{{ 'ovn_chassis' ~ __ovn_not_unreachable if __ovn_pki_closes else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/certificates.yml]
  tasks:
    - name: Replace the certificates of encrypted tunnels
      block:
        - name: Replace the certificate, and restart the daemons for IPsec
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_ipsec
          vars: {__ovn_ipsec_ends_associations: true}
          when: ovn_ipsec | default(0) | bool
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The CA is replaced, but connections with the leaked key may still be open.

# Servers check a certificate only when a connection begins.
- name: Close the connections that previous certificates have opened
  hosts: "{{ ['ovn_central', 'ovn_interconnect', 'ovn_sb_relay'] | select('in', groups) | join(':') ~ __ovn_not_unreachable if __ovn_pki_closes else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/certificates.yml]
  tasks:
    - name: Close the connections that previous certificates have opened
      block:
        - name: Close all connections to relays and standalone databases, which clients then open again
          ansible.builtin.command: ovs-appctl --timeout=30 -t /run/ovn/{{ item }}.ctl ovsdb-server/reconnect
          changed_when: true
          loop: >-
            {{ (['ovnsb_relay_db'] if inventory_hostname in groups['ovn_sb_relay'] | default([]) else [])
               + (['ovnnb_db', 'ovnsb_db'] if inventory_hostname in groups['ovn_central'] and ovn_databases_mode | default('raft') != 'raft' else []) }}

        # Only a restart closes the connections between members.
        - name: Select the members of the databases
          ansible.builtin.group_by:
            key: ovn_restarted
          changed_when: false # only this run has the group
          when:
            - inventory_hostname in groups['ovn_central']
            - ovn_databases_mode | default('raft') == 'raft'

        - name: Select the members of the interconnection
          ansible.builtin.group_by:
            key: ovn_restarted_interconnect
          changed_when: false # only this run has the group
          when: inventory_hostname in groups['ovn_interconnect'] | default([])
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The CA is replaced, but connections with the leaked key may still be open.

- name: Restart the members of the databases
  ansible.builtin.import_playbook: plays/restart_servers.yml
  vars:
    __ovn_servers: {group: ovn_restarted, databases: [OVN_Northbound, OVN_Southbound]}

- name: Restart the members of the interconnection
  ansible.builtin.import_playbook: plays/restart_servers.yml
  vars:
    __ovn_servers: {group: ovn_restarted_interconnect, databases: [OVN_IC_Northbound, OVN_IC_Southbound]}

- name: Report the result
  hosts: "{{ ovn_host | default('ovn_central:ovn_chassis' ~ __ovn_others, true) }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/hosts.yml, vars/certificates.yml, vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: >-
          {{ __ovn_run | northbound.ovn.internal_plan('rotation_answer',
               __ovn_pki_plan, __ovn_activated, steps=ovn_rotate_certificates_steps | default(3) | int,
               lost=ovn_rotate_certificates_lost | default('') | split(','), after_leak=__ovn_pki_remaining | select | list if __ovn_pki_closes else []) }}
      run_once: true
      vars:
        __ovn_changes: "{{ ansible_play_hosts_all | map('extract', hostvars) | map(attribute='__ovn_pki_activated.changed', default=false) | list }}"
        __ovn_activated: "{{ ansible_play_hosts_all | zip(__ovn_changes) | selectattr('1') | map('first') | list }}"
