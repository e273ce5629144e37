---
- name: Check the interconnection groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_interconnect, complaints: __ovn_interconnect_complaints}
    refusal: Nothing was changed.
