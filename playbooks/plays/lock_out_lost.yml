---
# Lost members that start with their old files can form a second cluster. The servers and their clients must reject it.
- name: Lock out the certificates of lost hosts
  hosts: "{{ __ovn_staying if __ovn_lost else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/backups.yml]
  tasks:
    - name: Lock out the certificates of lost hosts
      when: ovn_tls | default(true) | bool
      block:
        - name: Lock out the certificates
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
            tasks_from: lock_out
          vars:
            __ovn_pki_removed_hosts: "{{ __ovn_lost }}"
      rescue: &incomplete
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
          vars:
            __ovn_state: The databases are running, but the certificates of the lost hosts may still be valid.
            __ovn_others_continue: true

- name: Lock out the lost hosts on relays and chassis
  hosts: "{{ __ovn_staying[:1] + __ovn_southbound_clients | reject('in', __ovn_lost) | list if __ovn_lost else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/backups.yml]
  tasks:
    - name: Lock out the lost hosts on relays and chassis
      when: ovn_tls | default(true) | bool
      block:
        - name: Read the addresses of the hosts
          ansible.builtin.include_tasks: ../tasks/addresses.yml

        - name: Trust the CA certificate that excludes the lost hosts
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
      rescue: *incomplete
