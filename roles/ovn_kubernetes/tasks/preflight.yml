---
- name: Check the Kubernetes network groups and variables
  northbound.ovn.internal_plan:
    name: role_checks
    with_play: true
    given: {role: ovn_kubernetes, complaints: __ovn_kubernetes_complaints}
    refusal: The Kubernetes network was not changed.
  when: __ovn_kubernetes_present
