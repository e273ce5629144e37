---
DOCUMENTATION:
  name: internal_plan
  short_description: "Internal: Compute a value for a role or playbook"
  version_added: 1.0.0
  description:
    - Calls one of the functions that the roles and playbooks of this collection use in expressions. Further arguments are passed on to it.
  author: The northbound.ovn authors (@northbound-ovn)
  extends_documentation_fragment:
    - northbound.ovn._internal
  positional: name
  options:
    _input:
      description: The first argument of the plan.
      type: raw
      required: true
    name:
      description: The plan.
      type: str
      required: true

EXAMPLES: |
  - name: Show the chassis names
    ansible.builtin.debug:
      msg: "{{ groups['ovn_chassis'] | northbound.ovn.internal_plan('chassis_names', hostvars) }}"

RETURN:
  _value:
    description: The result of the plan.
    type: raw
