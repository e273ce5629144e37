# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of `external_ids` in which the module `network` records the user's names and its own choices.

Spaces separate the entries of a list.

ovn-northd copies those of a switch port to its port binding, so a chassis can read them.
"""

from __future__ import annotations

WORKLOAD = "northbound.ovn:workload"  # of a switch port
LOAD_BALANCER = "northbound.ovn:load_balancer"  # of a load balancer
SUBNET = "northbound.ovn:subnet"  # of a switch, of a workload's port, and of a load balancer with an address there
UPLINK = "northbound.ovn:uplink"  # of a router: the switch of the physical network
# Of a workload's port: its MAC address, then its IP addresses with prefix lengths. Of a switch: the sources of health
# checks. Of a router: those in the uplink.
ADDRESSES = "northbound.ovn:addresses"
CIDR = "northbound.ovn:cidr"  # of a switch; of the router port for a peer: the addresses that this peer may use
CHASSIS = "northbound.ovn:chassis"  # of a router: its gateways, the preferred one first
MAC_SEED = "northbound.ovn:mac_seed"  # of a router port whose MAC address does not follow from its first IP address
NAMES = "northbound.ovn:names"  # of a workload's port or a load balancer: its further DNS names
# Of an ACL whose match does not show its rule: this rule as JSON, with the key `group`. A rule can have several ACLs.
RULE = "northbound.ovn:rule"

# Of the router port for a peer.
PEER = "northbound.ovn:peer"  # the name of the other network
SUBNETS = "northbound.ovn:subnets"  # the own subnets that the link carries
LOAD_BALANCERS = "northbound.ovn:load_balancers"  # those of the peer that the network wants to use
OFFERED = "northbound.ovn:offered"  # the own load balancers that the peer can use

DHCP_SERVERS = "northbound.ovn:dhcp_servers"  # of a subnet's switch, if they are the physical network's
NEXT_HOPS = "northbound.ovn:next_hops"  # of a physical subnet's switch: the gateways of its guests

# Of a workload's port.
ROUTES = "northbound.ovn:routes"
FLOATING_IPS = "northbound.ovn:floating_ips"
GATEWAYS = "northbound.ovn:gateways"  # missing if it has no default route
MTU = "northbound.ovn:mtu"
DNS = "northbound.ovn:dns"
DOMAIN = "northbound.ovn:domain"
ON_DEMAND = "northbound.ovn:on_demand"  # no chassis needs to have the port

SHARED = "northbound.ovn:shared"  # of the switch of a physical network and its localnet port, which have no owner
HASHES = "northbound.ovn:hashes"  # of the row with the hashes of an owner's last change; also begins its name
SENTINEL = "northbound.ovn:sentinel"  # of the rows that ovn-watcher keeps; see sentinels.py
SCRATCH = "northbound.ovn:scratch"  # of SB_Global: this is a scratch site, which never has chassis
# In the rows of an owner, `exact` removes these keys if the document does not have them.
KEYS = frozenset(
    {
        WORKLOAD,
        LOAD_BALANCER,
        SUBNET,
        UPLINK,
        ADDRESSES,
        CIDR,
        CHASSIS,
        MAC_SEED,
        NAMES,
        RULE,
        PEER,
        SUBNETS,
        LOAD_BALANCERS,
        OFFERED,
        ROUTES,
        FLOATING_IPS,
        GATEWAYS,
        DHCP_SERVERS,
        NEXT_HOPS,
        MTU,
        DNS,
        DOMAIN,
        ON_DEMAND,
        SHARED,
    }
)

SECURITY_GROUP = "security_group"  # of a port group; the filter security_groups sets it too
CLUSTER_OWNER = "ovn-kubernetes"  # the owner of the rows of a Kubernetes cluster

# The marks of the rows that the controller of a Kubernetes cluster adds by itself.
NO_SERVICE = "no Service"
NO_POD = "no pod"
CLOSED_UPLINK = "closed to the outside"
CLOSED_NODE = "closed node"
