---
DOCUMENTATION:
  name: firewall_rules
  short_description: "Internal: Firewall rules of the hosts"
  version_added: 1.0.0
  description:
    - The same as the P(northbound.ovn.plan#filter) filter with the name C(firewall_rules).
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
