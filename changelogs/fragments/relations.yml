---
minor_changes:
  - topology_info - With ``roots``, warnings name the omitted port groups of the exported ports, and the omitted rows that the exported rows refer to.
  - diagram filter - Switches show their load balancers, and a gateway router shows its chassis.
bugfixes:
  - diagram filter - The diagram includes load balancers that are attached with ``routers``, ``switches`` or a group, and dynamic port addresses. If a port has
    both ``ha_chassis_group`` and ``gateway_chassis``, it shows the group's chassis, which OVN uses.
  - diagram filter - A network definition or a whole module result causes an error that says what to pass, instead of an empty diagram. An unknown key beside
    switches or routers causes a warning.
  - The ``rule_usage`` playbook names the router or switch of a load balancer that is attached through a group.
  - The warning about two load balancers with the same virtual address, and the check for another owner's address in a physical network, include load balancer
    groups.
  - path_info - Explanations recognize the dynamic addresses of the ports on the path.
