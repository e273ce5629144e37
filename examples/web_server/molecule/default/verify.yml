---
- name: Test the result with packets
  hosts: localhost
  gather_facts: false
  roles: [northbound.ovn.ovn_scratch]
  tasks:
    - name: Check that the client reaches the virtual address
      northbound.ovn.reachability:
        expectations:
          - {from: {ports: [client]}, to: {addresses: [10.9.0.1]}, protocol: tcp, destination_ports: [80], expect: allow}
      environment: "{{ ovn_scratch_environment }}"
