---
- name: Check the firewall groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_firewall}
    refusal: No firewall rule was changed.
