---
DOCUMENTATION:
  name: cluster_plan
  short_description: "Internal: Plan the database clusters"
  version_added: 1.0.0
  description:
    - The same as the P(northbound.ovn.plan#filter) filter with the name C(cluster_plan).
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
