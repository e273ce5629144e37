# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names of the rows that the `network` module creates. Stored networks depend on them. Pure."""

from __future__ import annotations

import re
from enum import Enum
from typing import NamedTuple, Optional


class InternalGroup(Enum):
    """A port group that a network creates for its own filters. The value is the end of its name."""

    UPLINK = "uplink"
    DEFAULT_DENY = "sg"
    NAME_LOOKUPS = "names"
    HAIRPINS = "backends"
    UNSECURED = "unsecured"
    DNS_GUARD = "all"
    SENDERS = "senders"

    def title(self, network: str) -> str:
        """Return its name in messages, without an article."""
        return f"{_TITLES[self]} of network {network}"


_TITLES = {
    InternalGroup.UPLINK: "uplink filter",
    InternalGroup.DEFAULT_DENY: "default policy",
    InternalGroup.NAME_LOOKUPS: "DNS query filter",
    InternalGroup.HAIRPINS: "hairpin rule",
    InternalGroup.UNSECURED: "MAC spoofing filter",
    InternalGroup.DNS_GUARD: "UDP source port 53 filter",
    InternalGroup.SENDERS: "sender-side filter",
}


def port_group_name(name: str) -> str:
    """Replace the characters that a match does not allow in the name of a port group."""
    return re.sub("[^A-Za-z0-9_.]", "_", name)


class RowNames(NamedTuple):
    """The row names of one network. Its router and its DNS row have the network's own name."""

    network: str

    def switch(self, subnet: str) -> str:
        """Return the name of a subnet's switch. The router of an isolated subnet has the same name."""
        return f"{self.network}-{subnet}"

    def router_port(self, subnet: str) -> str:
        """Return the name of the router's port in a subnet."""
        return f"{self.network}-to-{subnet}"

    def switch_port(self, subnet: str) -> str:
        """Return the name of the switch port that is connected to `router_port`."""
        return f"{self.switch(subnet)}-router"

    @property
    def uplink_router_port(self) -> str:
        """The name of the router's port in the uplink."""
        return self.router_port("uplink")

    @property
    def uplink_switch_port(self) -> str:
        """The name of the network's port in the provider network's switch."""
        return self.switch_port("uplink")

    def localnet(self, subnet: str) -> str:
        """Return the name of a physical subnet's localnet port."""
        return f"{self.switch(subnet)}-localnet"

    def dhcp_options(self, subnet: str, version: int) -> str:
        """Return the name of a subnet's DHCP options."""
        return f"{self.switch(subnet)}-ipv{version}"

    def balancer(self, name: str) -> str:
        """Return the name of a load balancer's row."""
        return f"{self.network}-{name}"

    def peer_link(self, peer: str) -> str:
        """Return the name of the router's port for a peer. The colon keeps it apart from the ports in subnets."""
        return f"{self.network}-to-peer:{peer}"

    def peer_dns(self, peer: str) -> str:
        """Return the name of the DNS row that the network offers to a peer."""
        return f"{self.network}-for-peer:{peer}"

    @property
    def log_meter(self) -> str:
        """The name of the meter for logged packets."""
        return f"{self.network}-log"

    @property
    def reject_meter(self) -> str:
        """The name of the meter for rejected packets, and of its Copp row."""
        return f"{self.network}-reject"

    def security_group(self, group: str) -> str:
        """Return the name of a security group's port group."""
        return self._identifier(f"sg_{group}")

    def internal_group(self, group: InternalGroup) -> str:
        """Return the name of an internal port group."""
        return self._identifier(group.value)

    def floating_ips(self, version: int) -> str:
        """Return the name of the address set with the network's floating IPs."""
        return self._identifier(f"floating{version}")

    def translated_destinations(self, cidr: str) -> str:
        """Return the name of the address set that a routed subnet reaches with SNAT, in a network with peers."""
        return self._identifier(f"snat_{cidr}")

    def _identifier(self, suffix: str) -> str:
        """Return a name that a match can use, which must not begin with a digit."""
        return re.sub(r"^(?=\d)", "_", port_group_name(f"{self.network}_{suffix}"))


def internal_group_of(owner: Optional[str], port_group: Optional[str]) -> Optional[InternalGroup]:
    """Return which of its owner's internal groups a port group is; `None` for any other port group."""
    if not owner:
        return None
    names = RowNames(owner)
    return next((group for group in InternalGroup if names.internal_group(group) == port_group), None)
