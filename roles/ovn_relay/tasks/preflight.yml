---
- name: Check the relay groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_relay, complaints: __ovn_relay_complaints}
    refusal: The relay was not changed.
