---
bugfixes:
  - kubernetes_objects - a policy that only denies, such as a default deny of ingress, dropped the replies to permitted connections, unless the switch had a
    stateful ACL for another reason.
  - kubernetes_objects - a misspelled kind, such as ``NETWORKPOLICY`` or ``NetworkPolicies``, is an error. It gave a warning, and left the workloads open.
