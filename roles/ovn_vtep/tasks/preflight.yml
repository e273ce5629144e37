---
- name: Check the ovn-controller-vtep groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_vtep, complaints: __ovn_vtep_complaints}
    refusal: ovn-controller-vtep was not changed.
