---
- name: Check the IPsec groups and variables
  northbound.ovn.plan:
    name: role_checks
    with_play: true
    given: {role: ovn_ipsec}
    refusal: IPsec was not changed.
