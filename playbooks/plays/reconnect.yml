---
# Lets relays and chassis accept recreated databases. They reject a Southbound that is older than their own copy. On a new host, there is no copy yet.
# A central host takes part, since Ansible would end the run without an answer if all hosts of the play were unreachable.
- name: Connect relays and chassis to the recreated Southbound
  hosts: "{{ __ovn_staying[:1] + __ovn_southbound_clients }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/backups.yml]
  tasks:
    # If the CA was lost with the central hosts, the ovn_pki role has told the user to move the certificates aside.
    - name: Find the hosts whose certificate was moved aside
      ansible.builtin.command:
        argv:
          - sh
          - -c
          - test -e "$0" && ! test -e "$1"
          - "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"
          - "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
        expand_argument_vars: false
      register: __ovn_uncertified
      changed_when: false # it only reads
      failed_when: false
      when: ovn_tls | default(true) | bool and not ansible_check_mode

    - name: Issue certificates of the new CA
      when: __ovn_uncertified.rc | default(1) == 0
      block:
        - name: Read the addresses of the hosts
          ansible.builtin.include_tasks: ../tasks/addresses.yml

        - name: Issue certificates of the new CA
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The databases are running, but these hosts have no certificate. Chassis keep their flows.
            __ovn_others_continue: true

    - name: Restart the relays
      ansible.builtin.include_tasks: ../tasks/restart_relay.yml
      when: "'ovn_sb_relay' in group_names"

    # It keeps its flows meanwhile. The reset has no effect if it is connected.
    - name: Reset the Southbound cache of ovn-controller, and wait until it is connected
      ansible.builtin.shell:
        cmd: |
          ovn-appctl --timeout=10 -t ovn-controller sb-cluster-state-reset || exit
          for attempt in $(seq 90); do
              if [ "$(ovn-appctl --timeout=10 -t ovn-controller connection-status)" = connected ]; then exit 0; fi
              sleep 1 # no command waits for the connection
          done
          echo "ovn-controller does not connect to the Southbound. Check /var/log/ovn/ovn-controller.log." >&2
          exit 1
        removes: /run/ovn/ovn-controller.pid
      changed_when: false # it only drops a cache
      when: "'ovn_chassis' in group_names and not ansible_check_mode"
