# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the hosts tell the controller about next hops, rules, subnets and backends. Each travels as a dictionary."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import Enum
from typing import Any, NamedTuple, Optional


class HopPlace(Enum):
    """Where the databases place a next hop."""

    PRESENT = "present"  # a bound port or a router has the address
    PHYSICAL = "physical"  # only test packets can tell whether it exists
    UNBOUND = "unbound"  # no chassis has its port
    MISSING = "missing"  # no port has it, and its switch leads nowhere else
    NO_NETWORK = "no_network"  # no port of the router leads to it
    UNKNOWN = "unknown"  # it can be behind a port whose addresses OVN does not know


class HopUse(NamedTuple):
    """A static route or a policy with a next hop.

    :param title: such as `the route 0.0.0.0/0`.
    :param alternatives: the other next hops for the same packets.
    :param has_bfd: whether OVN itself avoids the next hop while it is down.
    """

    title: str
    uuid: str
    is_policy: bool
    alternatives: Sequence[str]
    has_bfd: bool


class HopBinding(NamedTuple):
    """The row of MAC_Binding or Static_MAC_Binding that a router uses for a next hop."""

    uuid: str
    mac: str
    is_static: bool


class RouterHop(NamedTuple):
    """A next hop of one router.

    :param port: the router port that leads to it, with its `router_mac` and `router_ip`.
    :param gateway_port: the port binding that the active gateway claims.
    :param vlans: the tag in each physical network of the switch; 0 for none.
    :param owner: the switch port with the address.
    :param public_addresses: the router's addresses in the physical network, including floating IPs and VIPs.
    :param nat_macs: the MAC addresses with which other chassis answer for distributed floating IPs.
    """

    router: str
    address: str
    place: HopPlace
    uses: Sequence[HopUse]
    port: str = ""
    router_mac: str = ""
    router_ip: str = ""
    gateway_port: str = ""
    vlans: Mapping[str, int] = {}
    binding: Optional[HopBinding] = None
    owner: str = ""
    public_addresses: Sequence[str] = ()
    nat_macs: Sequence[str] = ()

    def to_result(self) -> dict[str, Any]:
        """Return the record for the result of a module."""
        binding = self.binding._asdict() if self.binding else None
        uses = [use._asdict() for use in self.uses]
        return {**self._asdict(), "place": self.place.value, "uses": uses, "binding": binding}

    @classmethod
    def parse(cls, result: Mapping[str, Any]) -> RouterHop:
        """Read what `to_result` returns."""
        binding = HopBinding(**result["binding"]) if result["binding"] else None
        uses = [HopUse(**use) for use in result["uses"]]
        return cls(**result)._replace(place=HopPlace(result["place"]), uses=uses, binding=binding)


class HopQuery(NamedTuple):
    """An address that a gateway is to resolve. Only the active gateway of a router gets the last three fields."""

    network: str
    vlan: int
    address: str
    gateway_port: str = ""
    router_mac: str = ""
    router_ip: str = ""

    @property
    def key(self) -> str:
        """The name of its reply. Routers with the same next hop share one query."""
        return f"{self.network} {self.vlan} {self.address}"


class HopReply(NamedTuple):
    """What a gateway has received from a next hop.

    :param macs: those with which it has answered.
    :param asked_as_router: whether the requests of the host got no reply, so that those of the router followed.
    :param obstacle: why a missing reply proves nothing.
    """

    macs: Sequence[str] = ()
    interfaces: Sequence[str] = ()
    asked_as_router: bool = False
    obstacle: str = ""


class UnparsableRule(NamedTuple):
    """A rule that OVN ignores.

    :param title: such as `ACL postgres`.
    :param parent: its switch, port group or router.
    :param waits_for_peer: whether it only lacks a security group of another network, which is a normal state.
    """

    title: str
    parent: str
    reason: str
    waits_for_peer: bool


class SubnetMtu(NamedTuple):
    """The largest MTU that a switch behind tunnels gives its workloads.

    :param is_managed: whether the module network has made it.
    """

    title: str
    mtu: int
    is_managed: bool


class DisabledLink(NamedTuple):
    """A disabled router, or a disabled port that connects a switch or a router.

    :param effect: such as `the switch web is cut off from the router edge`.
    """

    table: str
    name: str
    effect: str


class PoolMember(NamedTuple):
    """A backend that is not drained.

    :param name: its port; its address if that is unknown.
    :param chassis: empty if it is not running.
    :param is_used: whether it gets new connections.
    :param is_accused: whether the other chassis have lost their tunnels to its chassis.
    """

    name: str
    chassis: str
    is_used: bool
    is_accused: bool


class ServedAddress(NamedTuple):
    """A virtual address of a load balancer.

    :param drained: the ports of the backends that are not in `members`.
    """

    balancer: str
    is_of_network: bool
    is_checked: bool
    members: list[PoolMember]
    drained: list[str]

    def to_result(self) -> dict[str, Any]:
        """Return it as plain data."""
        return {**self._asdict(), "members": [member._asdict() for member in self.members]}

    @classmethod
    def parse(cls, result: Mapping[str, Any]) -> ServedAddress:
        """Read the result of `to_result`."""
        return cls(**{**result, "members": [PoolMember(**member) for member in result["members"]]})
