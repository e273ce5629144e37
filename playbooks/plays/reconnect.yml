---
# Lets relays and chassis accept recreated databases. They reject a Southbound that is older than their own copy. On a new host, there is no copy yet.
# A central host takes part, since Ansible would end the run without an answer if all hosts of the play were unreachable.
- name: Connect relays and chassis to the recreated Southbound
  hosts: "{{ __ovn_staying[:1] + __ovn_southbound_clients }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/backups.yml]
  tasks:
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
