---
# ansible-playbook explain.yml -e ovn_explain_from=web-1 -e ovn_explain_to=db-1 -e ovn_explain_port=22
- name: Start the scratch site
  hosts: ovn_central
  gather_facts: false
  roles: [northbound.ovn.ovn_scratch]

- name: Explain a connection
  ansible.builtin.import_playbook: northbound.ovn.explain
