---
minor_changes:
  - network_info, overview - show peers, rules that drop or reject, ``unmatched``, routes, further names and subnets without DHCP in the words of ``network``.
  - path_info, explain - name the rule that refuses a packet, and why two networks do not reach each other. ``NETWORK/NAME`` is a workload or load balancer.
