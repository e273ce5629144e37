---
- name: Check the ovn-northd groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_northd, complaints: __ovn_northd_complaints}
    refusal: ovn-northd was not changed.
