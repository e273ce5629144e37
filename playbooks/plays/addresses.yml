---
# ovn_address defaults to a fact.
- name: Gather the addresses of central hosts without ovn_address
  hosts: >-
    {{ [] if __ovn_without_site | default(false) | bool else
       groups['ovn_central'] | default([]) | map('extract', hostvars | default({})) | select('defined') | rejectattr('ovn_address', 'defined')
       | map(attribute='inventory_hostname') | list }}
  strategy: ansible.builtin.linear
  become: true
  gather_facts: false
  ignore_unreachable: true
  tasks:
    - name: Read the addresses of the hosts
      ansible.builtin.import_tasks: ../tasks/addresses.yml
