---
# ovn_address defaults to a fact.
- name: Gather the addresses of central hosts without ovn_address
  hosts: >-
    {{ [] if __ovn_needs_no_addresses | default(false) | bool else
       groups['ovn_central'] | default([]) | map('extract', hostvars | default({})) | select('defined') | rejectattr('ovn_address', 'defined')
       | map(attribute='inventory_hostname') | list }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  ignore_unreachable: true
  ignore_errors: true # later tasks report a host that cannot run modules
  timeout: 30 # a frozen host keeps its SSH connection open
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: ../tasks/addresses.yml
