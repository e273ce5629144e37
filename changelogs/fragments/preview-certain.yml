---
bugfixes:
  - topology_preview - a packet that could only arrive under an assumption no longer hides a change. The preview missed load balancers with a free or reserved
    address of a subnet, some forwards, rules that only work within one chassis, and ports behind a stateless rule for replies.
  - topology_preview - packets that a router sends back into their subnet are compared.
  - topology_preview - the floating IP of a virtual port opens its parents, and no other port. A new floating IP adds no unknown source addresses.
