---
argument_specs:
  main:
    short_description: Open OVN's ports and restrict database access
    description:
      - Installs nftables rules that admit only listed hosts to the unrestricted database ports, and only cluster members to the Raft ports.
      - Checks the firewalld or ufw rules against the ports that OVN's daemons need. With C(ovn_manage_firewall=true), the role opens each port to the hosts
        that need it. Otherwise, the role only reports closed ports.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_firewall_refuse:
        description:
          - Which hosts to block from the database ports. The Southbound port for chassis (6642) is not affected.
          - V(unlisted) blocks all hosts, unless they are in a group that needs the port, in O(ovn_firewall_clients) or in O(ovn_firewall_sites).
          - V(chassis) blocks only the known addresses of the hosts in C(ovn_chassis) and C(ovn_vtep), so a chassis can connect from another address.
          - V(nobody) removes the deny rules.
        type: str
        default: unlisted
        choices: [chassis, unlisted, nobody]
      ovn_firewall_chassis:
        description:
          - Addresses and networks of the chassis. Defaults to the management and tunnel addresses of all hosts in the C(ovn_chassis) group.
          - If you list networks, you can add a chassis without opening ports for it on the other hosts.
        type: list
        elements: str
        default: []
      ovn_firewall_clients:
        description:
          - Addresses and networks that may connect to the Northbound (6641) and the unrestricted Southbound port (16642), in addition to the hosts in the
            C(ovn_clients) group.
        type: list
        elements: str
        default: []
      ovn_firewall_sites:
        description:
          - Addresses and networks of the central hosts and gateway chassis in other sites. These hosts may connect to the interconnection databases and send
            tunnel traffic to this site's chassis.
        type: list
        elements: str
        default: []
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_ipsec: {type: bool, description: "Shared variable. Whether the tunnels are encrypted."}
      ovn_manage_firewall: {type: bool, description: "Shared variable. Whether to open OVN's ports in firewalld or ufw. Defaults to V(false)."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
