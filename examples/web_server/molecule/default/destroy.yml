---
- name: Remove the scratch site
  hosts: localhost
  gather_facts: false
  roles:
    - {role: northbound.ovn.ovn_scratch, ovn_scratch_state: absent}
