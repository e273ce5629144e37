---
# Connects the networks of this site to those of other sites: deploys the interconnection databases, if the inventory has the group ovn_interconnect, and
# ovn-ic. Run it for each site, after northbound.ovn.deploy.
#
#   ansible-playbook northbound.ovn.interconnect
#
# docs/integrations/interconnect.md shows how to connect two sites.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_central]

- name: Check the settings
  hosts: "ovn_central{{ ':ovn_interconnect' if 'ovn_interconnect' in groups }}"
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: tasks/addresses.yml

    - name: Refuse wrong settings
      block:
        - name: Check the interconnection settings
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_interconnect
            tasks_from: preflight
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Deploy the interconnection databases
  hosts: "{{ groups['ovn_interconnect'] | default([]) }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/together.yml]
  tasks:
    - name: Deploy the interconnection databases
      when: __ovn_no_host_has_failed
      block:
        - name: Issue certificates
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_pki
          when: ovn_tls | default(true) | bool

        - name: Open the firewalls, or show closed ports
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_firewall

        - name: Deploy the databases
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_interconnect
            tasks_from: databases
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The interconnection databases are only partly deployed. Traffic within the site is not affected.

- name: Select the gateways to other sites
  hosts: ovn_chassis
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Configure the chassis
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_interconnect
        tasks_from: gateway

- name: Connect the site
  hosts: ovn_central
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/hosts.yml, vars/together.yml]
  tasks:
    - name: Connect the site
      when: __ovn_no_host_has_failed
      block:
        - name: Deploy ovn-ic
          ansible.builtin.import_role:
            name: northbound.ovn.ovn_interconnect
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml
          vars:
            __ovn_state: The site may exchange no changes with other sites yet.

- name: Report the result
  hosts: "ovn_central:ovn_chassis{{ ':ovn_interconnect' if 'ovn_interconnect' in groups }}"
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('interconnect_answer', groups['ovn_central'], ovn_interconnect_state | default('present')) }}"
      run_once: true
