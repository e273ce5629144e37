---
# Apply the security groups of groups.yml. If this makes a recorded connection impossible, remove them again.
#
#   ansible-playbook -i INVENTORY close.yml [--check --diff]
- name: Apply the security groups
  hosts: ovn_central[0]
  become: true
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ northbound | default({}) }}"
  vars_files: [vars.yml]
  vars:
    impossible_before: "{{ before.failures | map(attribute='title') }}"
  tasks:
    - name: Find recorded connections that are already impossible
      northbound.ovn.reachability: &recorded
        expectations: "{{ record | northbound.ovn.expectations_from_connections }}"
      register: before
      failed_when: before.failures is undefined

    - name: Close the network
      block:
        - name: Apply the groups
          northbound.ovn.topology:
            owner: recorded-traffic
            exact: true
            only_own: false # the ports can belong to any owner
            prune_limit: 100% # a new proposal can replace all groups
            wait: hv
            document: "{{ security_groups | northbound.ovn.security_groups }}"

        - name: Check that the others are still possible
          northbound.ovn.reachability: *recorded
          register: after
          failed_when: after.failures is undefined or after.failures | rejectattr('title', 'in', impossible_before) | length > 0

      rescue:
        - name: Remove the groups
          northbound.ovn.topology:
            owner: recorded-traffic
            prune: true
            document: {}

        - name: Fail with the reason
          ansible.builtin.fail:
            msg: "The groups were removed again. {{ reasons | join('; ') or ansible_failed_result.msg }}"
          vars:
            reasons: "{{ ansible_failed_result.failures | default([]) | rejectattr('title', 'in', impossible_before) | map(attribute='summary') }}"
