---
- name: Issue certificates
  hosts: controllers:hypervisors
  become: true
  roles:
    - role: northbound.ovn.ovn_pki

- name: Deploy the databases and ovn-northd
  hosts: controllers
  become: true
  any_errors_fatal: true
  roles:
    - role: northbound.ovn.ovn_databases
    - role: northbound.ovn.ovn_northd

- name: Deploy Open vSwitch and ovn-controller
  hosts: hypervisors
  become: true
  roles:
    - role: northbound.ovn.ovn_controller
