---
minor_changes:
  - reachability - expectations know the links between peers, take ranges such as ``web-[1:3]``, and show a rule that drops or rejects as it was written.
  - trace_info - ``from`` and ``to`` take the names of workloads.
  - topology_preview - ``with_earlier`` applies the documents of other owners first, so that the preview of a repository shows a new link between peers.
bugfixes:
  - reachability - proofs follow the packets that a router sends back into their subnet. They missed these before, so repeat your proofs.
  - reachability, topology_preview - a rule with a missing address set counts as ignored, as in OVN. The preview now shows what opens when the set appears.
  - reachability - a TCP reset after the handshake no longer counts for another connection.
  - trace_info - the simulation answers the renewal of a DHCP lease, instead of dropping the reply.
