---
# Create the network of shop.yml, or change it. With --check --diff, only show the changes.
- name: Create the network of the shop
  hosts: ovn_central[0]
  gather_facts: false
  become: true
  vars_files: [shop.yml]
  module_defaults:
    northbound.ovn.network: "{{ shop }}"
  tasks:
    - name: Apply the network, and wait until every chassis is up to date
      northbound.ovn.network:
        only_own: true
        wait: hv
