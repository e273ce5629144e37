---
- name: Run the role
  hosts: localhost
  gather_facts: false
  roles:
    - northbound.ovn.ovn_scratch
    - role: web_server
      web_server_name: web-1
      environment: "{{ ovn_scratch_environment }}"
