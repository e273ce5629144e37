---
# Finds the switch ports of the containers that `__ovn_ends` names as HOST:CONTAINER. It contacts no other host.
- name: Find the ports of containers
  hosts: "{{ __ovn_container_hosts }}"
  become: true
  gather_facts: false
  ignore_unreachable: true
  vars_files: [../vars/containers.yml]
  tasks:
    - name: Read the ports of the containers
      northbound.ovn.container_info:
        names: "{{ __ovn_containers_named | select('match', inventory_hostname | regex_escape ~ ':') | map('split', ':') | map('last') }}"
      register: __ovn_containers_found
      failed_when: false # the explanation tells it
