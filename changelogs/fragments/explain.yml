---
minor_changes:
  - explain playbook - finds where the packets of one host to another end, and names the cause if an observation shows it, with the evidence and a remedy.
  - explain playbook - shows who answers, with loss and delay, each backend of a load balancer, and faults that do not stop the traffic.
  - explain playbook - accepts hosts outside OVN as senders, and containers of Podman and Docker by their names.
  - explain playbook - its variables begin with ``ovn_explain_``. The short names work with ``-e``, but an inventory's ``port`` is ignored.
  - container_info - shows the switch ports of containers.
  - packet_test - sends test packets as if a workload sent them, and shows which interfaces and tunnels they pass. In check mode, it only observes.
