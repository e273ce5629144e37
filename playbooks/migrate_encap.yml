---
# Changes the tunnel type or the tunnel addresses of the chassis in a running deployment: first the new tunnels beside the old ones, then the new ones
# alone. docs/guides/maintain-chassis.md describes how long traffic is interrupted.
#
#   ansible-playbook northbound.ovn.migrate_encap                                          to the tunnels that the inventory sets
#   ansible-playbook northbound.ovn.migrate_encap -e '{"ovn_migrate_encap_to": [vxlan]}'
#
# Two chassis use only the best type that both have (geneve, stt, vxlan). A chassis that needs different types for the gateways of one router reaches
# none of them. So gateways get a new type first and lose an old one last, all at once.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/inventory.yml
  vars:
    __ovn_run_on: [ovn_chassis, "ovn_central[0]"]

- name: Gather missing addresses
  ansible.builtin.import_playbook: plays/addresses.yml

- name: Plan the tunnels of each chassis
  hosts: ovn_chassis
  strategy: ansible.builtin.linear
  vars_files: [vars/hosts.yml]
  become: true
  gather_facts: true
  gather_subset: ["!all", network]
  any_errors_fatal: true
  tasks:
    - name: Refuse wrong settings
      block:
        - name: Plan the steps of the chassis
          ansible.builtin.include_role:
            name: northbound.ovn.ovn_controller
            tasks_from: encap
          vars:
            __ovn_controller_encap_types: "{{ ovn_migrate_encap_to | default(ovn_controller_encap_types) }}"
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Check the deployment
  hosts: ovn_central[0]
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  any_errors_fatal: true
  vars_files: [vars/databases.yml]
  vars:
    __ovn_encaps: &encaps >-
      {{ groups['ovn_chassis'] | map('extract', hostvars) | selectattr('ovn_controller_encap', 'defined')
         | map(attribute='ovn_controller_encap') }}
  module_defaults:
    group/northbound.ovn.nb: "{{ __ovn_names_northbound | combine({'sb_remotes': __ovn_names_southbound.remotes}) }}"
  tasks:
    - name: Refuse an unsafe migration
      block:
        - name: Check that a chassis is reachable
          ansible.builtin.assert:
            that: __ovn_encaps | length > 0
            fail_msg: "ovn_chassis: no host of this group is reachable. Start the hosts, or correct their addresses in the inventory."
            quiet: true

        - name: Check that all chassis get the same types
          ansible.builtin.assert:
            that: __ovn_encaps | map(attribute='types') | map('sort') | unique | length == 1
            fail_msg: "ovn_controller_encap_types: differs between chassis. Set ovn_migrate_encap_to to the types for all of them."
            quiet: true

        - name: Wait until every chassis is up to date
          northbound.ovn.sync:

        - name: Check that the new tunnels can carry the traffic
          northbound.ovn.internal_encap_info:
            types: "{{ __ovn_encaps[0].types }}"
            chassis: "{{ __ovn_encaps | map(attribute='chassis') }}"
          register: __ovn_migrate_encap

        - name: Fail if the new tunnels would lose packets
          ansible.builtin.assert:
            that: __ovn_migrate_encap.problems | length == 0
            fail_msg: "{{ __ovn_migrate_encap.problems | join('. ') }}."
            quiet: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: tasks/stopped.yml

- name: Group the chassis into gateways and hypervisors
  hosts: ovn_chassis
  strategy: ansible.builtin.linear
  gather_facts: false
  tasks:
    - name: Add the chassis to its group
      ansible.builtin.group_by:
        key: encap_{{ ([ovn_controller_encap.chassis] | intersect(__ovn_gateways)) | ternary('gateways', 'hypervisors') }}
      changed_when: false
      vars:
        __ovn_gateways: "{{ hostvars[groups['ovn_central'] | first].__ovn_migrate_encap.gateways }}"

- name: Add the new tunnels on the gateways
  ansible.builtin.import_playbook: plays/encap_step.yml
  vars: {encap_title: Add the new tunnels on all gateways, encap_step: beside, encap_hosts: encap_gateways, encap_batch: 100%}

- name: Add the new tunnels on the hypervisors
  ansible.builtin.import_playbook: plays/encap_step.yml
  vars: {encap_title: Add the new tunnels on hypervisors, encap_step: beside, encap_hosts: encap_hypervisors}

- name: Use the new addresses
  ansible.builtin.import_playbook: plays/encap_step.yml
  vars: {encap_title: Use the new addresses, encap_step: prefer, encap_hosts: ovn_chassis}

- name: Remove the old tunnels on the hypervisors
  ansible.builtin.import_playbook: plays/encap_step.yml
  vars: {encap_title: Remove the old tunnels on hypervisors, encap_step: last, encap_hosts: encap_hypervisors}

- name: Remove the old tunnels on the gateways
  ansible.builtin.import_playbook: plays/encap_step.yml
  vars: {encap_title: Remove the old tunnels on all gateways, encap_step: last, encap_hosts: encap_gateways, encap_batch: 100%}

- name: Report the result
  hosts: ovn_central[0]:ovn_chassis
  strategy: ansible.builtin.linear
  gather_facts: false
  vars_files: [vars/operation.yml]
  tasks:
    - name: Show the answer
      northbound.ovn.internal_answer:
        lines: "{{ __ovn_run | northbound.ovn.internal_plan('encap_answer', __ovn_encaps) }}"
      run_once: true
      vars:
        __ovn_encaps: *encaps
