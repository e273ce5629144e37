---
- name: Verify that the roles take no access from a running site, and warn until it has the port filter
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
      failed_when: lab_roles.rc != 0 or 'ovn_firewall_refuse' not in lab_roles.stderr
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: &local {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Check that a run for one chassis warns too
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', lab_roles_playbook, '--limit=h1'] + lab_inventories }}"
      register: lab_roles
      changed_when: false
      failed_when: lab_roles.rc != 0 or 'ovn_firewall_refuse' not in lab_roles.stderr
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: *local

    - name: Check that a chassis still reaches the unrestricted Southbound
      ansible.builtin.command:
        argv: [python3, /opt/lab/reach.py, "{{ hostvars['h1'].lab_mgmt_address }}", "{{ lab_mgmt_address }}", 16642/tcp]
      register: lab_reached
      changed_when: false
      failed_when: lab_reached.stdout | from_json != ['16642/tcp']
      delegate_to: h1

    - name: Check that health reports the missing filter
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, says: the database ports have no filter, changes: false}}

    - name: Install the filter, as the upgrade guide says
      ansible.builtin.command:
        argv: "{{ ['ansible-playbook', playbook_dir ~ '/filter.yml'] + lab_inventories }}"
      changed_when: true
      delegate_to: localhost
      vars: *local

    - name: Check that the roles no longer warn, and change nothing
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
