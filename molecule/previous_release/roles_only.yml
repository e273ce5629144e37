---
- name: Verify that the roles give a running site the new defaults without losing a packet
  hosts: "{{ 'ovn_central[0]' if lookup('ansible.builtin.env', 'LAB_ROLES_ONLY') else [] }}"
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Start the streams
      ansible.builtin.include_tasks: ../resources/streams/begin.yml

    - name: Run the roles of this checkout
      ansible.builtin.command: &roles
        argv: "{{ ['ansible-playbook', lab_roles_playbook] + lab_inventories }}"
      register: lab_roles
      changed_when: false
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: &local {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Check that a second run changes nothing
      ansible.builtin.command: *roles
      register: lab_roles
      changed_when: false
      failed_when: lab_roles.rc != 0 or 'ovn_firewall' in lab_roles.stderr or lab_roles.stdout is search('changed=[1-9]')
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: *local

    - name: Evaluate the streams
      ansible.builtin.include_tasks: ../resources/streams/end.yml
      vars:
        streams: {what: update the roles}

    - name: Check the filter
      ansible.builtin.include_tasks: ../resources/verify/guard.yml

    - name: Compare the site with the settings of deploy
      ansible.builtin.include_tasks: ../resources/verify/like_deploy.yml
