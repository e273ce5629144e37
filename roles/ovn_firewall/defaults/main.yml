---
# Who may not reach the databases: everybody who is not listed (unlisted), only the chassis, or nobody.
ovn_firewall_refuse: unlisted

# Addresses and networks of the chassis. By default, those of the hosts in the group ovn_chassis.
ovn_firewall_chassis: []

# Addresses and networks of hosts outside the inventory that connect to the databases. Those in the group ovn_clients need no entry.
ovn_firewall_clients: []

# Addresses and networks of the central hosts and gateways of other sites.
ovn_firewall_sites: []
