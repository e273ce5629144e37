---
# Runs the checks of a scenario, one behaviour in each file. To run one of them:
#   tools/lab default ansible-playbook molecule/resources/playbooks/verify.yml -e '{"lab_verify": ["acl"], "lab_verify_chassis": []}'
# The first play connects to the databases from the first central host, with the remotes that operators use. Tasks for workloads are delegated to the
# chassis.
- name: Verify the network
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Verify one behaviour
      ansible.builtin.include_tasks: "../verify/{{ lab_behaviour }}.yml"
      loop: "{{ lab_verify }}"
      loop_control:
        loop_var: lab_behaviour

- name: Verify a chassis
  hosts: ovn_chassis[0]
  gather_facts: true
  gather_subset: ["!all", network]
  tasks:
    - name: Verify one behaviour
      ansible.builtin.include_tasks: "../verify/{{ lab_behaviour }}.yml"
      loop: "{{ lab_verify_chassis }}"
      loop_control:
        loop_var: lab_behaviour
