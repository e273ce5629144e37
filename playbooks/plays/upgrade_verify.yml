---
- name: Verify the upgrade
  hosts: "{{ ['ovn_central', ovn_upgrade_chassis | default('ovn_chassis')] if __ovn_plan.procedure | default('none') != 'none' else [] }}"
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  vars_files: [../vars/hosts.yml, ../vars/upgrade.yml]
  tasks:
    - name: Load the names of the distribution
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_names
        public: true

    - name: Read the final state of releases, databases and chassis
      ansible.builtin.import_tasks: ../tasks/upgrade_state.yml

    - name: Compare the releases
      block:
        - name: Plan the remaining upgrades
          northbound.ovn.internal_plan:
            name: upgrade_plan
            given: "{{ __ovn_state }}"
            refusal: The upgrade is not complete. Run it again.
          register: __ovn_left
          run_once: true

        - name: Verify that nothing is left to upgrade
          ansible.builtin.assert:
            that: __ovn_left.procedure == 'none'
            fail_msg: "The upgrade is not complete. Run it again.\n{{ __ovn_left.text }}"
            quiet: true
          run_once: true
      rescue:
        - name: End with the reason
          ansible.builtin.import_tasks: ../tasks/stopped.yml
