---
# `deploy --limit=h1` changes the central hosts outside the run as well: they admit the clients that are listed meanwhile.
- name: Deploy a chassis that becomes a client at a new address
  hosts: h1
  gather_facts: false
  vars:
    lab_new: "{{ lab_networks[lab_family].mgmt.address }}99"
    lab_ports: [6641/tcp, 6642/tcp, 16642/tcp]
  tasks:
    - name: Add an address
      ansible.builtin.command: ip address replace {{ lab_new }}/24 dev mgmt0
      changed_when: false

    - name: Check that the unlisted address reaches only the port for chassis
      ansible.builtin.command: &reach
        argv: "{{ ['python3', '/opt/lab/reach.py', lab_new, hostvars[item].lab_mgmt_address] + lab_ports }}"
      register: lab_reached
      changed_when: false
      failed_when: lab_reached.stdout | from_json != ['6642/tcp']
      loop: "{{ groups['ovn_central'] }}"

    - name: Deploy this chassis alone, twice
      ansible.builtin.command:
        argv: "{{ lab_deploy + ['--limit=h1', '-e', {'ovn_firewall_clients': ovn_firewall_clients + [lab_new]} | to_json] }}"
      register: lab_runs
      changed_when: false
      # The check `absent` has locked out h2, so the first run also gives h1 the new certificate of the CA.
      loop: ["changed=2 ", "changed=0 "]
      failed_when: lab_runs.rc != 0 or item not in lab_runs.stdout
      delegate_to: localhost
      environment: "{{ lab_output }}"
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Check that it reaches the databases
      ansible.builtin.command: *reach
      register: lab_reached
      changed_when: false
      failed_when: lab_reached.stdout | from_json != lab_ports
      loop: "{{ groups['ovn_central'] }}"

    - name: Remove the address
      ansible.builtin.command: ip address delete {{ lab_new }}/24 dev mgmt0
      changed_when: false
