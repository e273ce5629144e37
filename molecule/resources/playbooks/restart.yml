---
# Checks that a deployment works, and that it works again after all hosts have restarted, without another run of the roles.
- name: Verify the network
  ansible.builtin.import_playbook: verify.yml

- name: Restart the hosts
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Restart the hosts
      ansible.builtin.command:
        argv: "{{ ['podman', 'restart', '--time', '20'] + groups['lab'] | map('extract', hostvars, 'ansible_host') }}"
      changed_when: true

- name: Wait until the hosts have booted
  hosts: lab
  gather_facts: false
  tasks:
    - name: Wait for sshd and systemd
      ansible.builtin.import_tasks: ../tasks/booted.yml

# A chassis that boots before the Southbound has no flows until its next attempt to connect.
- name: Wait until the chassis have connected
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    - name: Wait for the connection to the Southbound
      ansible.builtin.command: ovn-appctl -t ovn-controller connection-status
      register: lab_connection
      changed_when: false # the command only reads
      until: lab_connection.stdout == "connected"
      retries: 180
      delay: 1

- name: Wait until the chassis have installed their flows
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Wait for the flows
      northbound.ovn.sync:
        wait: hv
        timeout: 180

- name: Verify that the deployment is healthy after the restart
  ansible.builtin.import_playbook: ../../../playbooks/health.yml

# The workloads were processes of the hosts, so they are new.
- name: Verify the network after the restart
  ansible.builtin.import_playbook: verify.yml
