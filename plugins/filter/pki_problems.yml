---
DOCUMENTATION:
  name: pki_problems
  short_description: "Internal: Problems of certificate settings"
  version_added: 1.0.0
  description:
    - The same as the P(northbound.ovn.plan#filter) filter with the name C(pki_problems).
  author: The northbound.ovn authors (@northbound-ovn)
  options:
    _input:
      description: The first argument of the plan.
      type: raw
      required: true

RETURN:
  _value:
    description: The result of the plan.
    type: raw
