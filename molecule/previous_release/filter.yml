---
- name: Install the port filter
  hosts: controllers:hypervisors
  become: true
  roles:
    - role: northbound.ovn.ovn_firewall
