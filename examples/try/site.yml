---
# Applies documents/shop/network.yml to a scratch site, tests it, and draws it.
- name: Start the scratch site
  hosts: ovn_central
  gather_facts: false
  roles: [northbound.ovn.ovn_scratch]

- name: Apply and test the network
  ansible.builtin.import_playbook: northbound.ovn.apply

- name: Show the network
  ansible.builtin.import_playbook: northbound.ovn.overview
