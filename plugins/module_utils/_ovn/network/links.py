# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decode the uplink and the subnets from the rows of a network. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Optional

from ..._base.addresses import ips_of, number_of, version_of_text
from .. import marks
from ..match.contents import addresses_in
from .names import InternalGroup
from .records import DEFAULT_LEASE_TIME, NO_ROUTER, OFF, SERVER, SubnetRecord, Texts, UplinkRecord
from .row_marks import SubnetMarks, subnet_marks
from .rows import NetworkRow, NetworkRows

ANY_LINK_LOCAL = "fe80::/64"
_DEFAULT_LEASE = ("lease_time", str(DEFAULT_LEASE_TIME))
DEFAULT_ROUTES = ("0.0.0.0/0", "::/0")
# The DHCP options that follow from other keys of a subnet than `dhcp`, with their fields.
DHCP_FIELDS = {
    "server_id": "gateway",
    "server_mac": "gateway",
    "router": "gateway",
    "mtu": "mtu",
    "domain_name": "domain",
    "domain_search": "domain",
    "dns_server": "dns",
}


def in_order(addresses: Iterable[str]) -> Texts:
    """Return addresses in ascending order, which has IPv4 first."""
    return tuple(sorted(set(addresses), key=lambda address: (number_of(address) or 0, address)))


def is_default_route(route: NetworkRow) -> bool:
    """Whether a static route is one that the uplink's gateway makes."""
    values = route.values
    return values["ip_prefix"] in DEFAULT_ROUTES and not values.get("route_table") and values["policy"] != "src-ip"


def decode_uplink(rows: NetworkRows, subnets: Mapping[str, SubnetRecord]) -> Optional[UplinkRecord]:
    """Return the uplink, if the network has one."""
    port = rows.named("Logical_Router_Port", rows.names.uplink_router_port)
    if port is None or port.parent is None:
        return None
    router = port.parent
    routes = filter(is_default_route, router.below("Logical_Router_Static_Route"))
    gateways = [row.values for row in port.below("Gateway_Chassis")]
    gateways.sort(key=lambda gateway: (-gateway["priority"], gateway["chassis_name"]))
    return UplinkRecord(
        switch=router.ids.get(marks.UPLINK, ""),
        address=in_order(port.values["networks"]),
        gateway=in_order(route.values["nexthop"] for route in routes),
        chassis=tuple(gateway["chassis_name"] for gateway in gateways),
        mtu=_mtu_of_uplink(port, subnets),
    )


def _mtu_of_uplink(port: NetworkRow, subnets: Mapping[str, SubnetRecord]) -> Optional[int]:
    """Return the MTU of the uplink if it is below those of the subnets. The port has the smallest of them."""
    mtu = _number(port.values["options"].get("gateway_mtu"))
    inside = [subnet.mtu for subnet in subnets.values() if subnet.at_router]
    if mtu is None or mtu == min(filter(None, inside), default=0):
        return 0
    return None if None in inside else mtu


def hidden_cidrs(rows: NetworkRows) -> dict[str, str]:
    """Return the inside addresses that the uplink does not route, each with its value of `outside`."""
    modes: dict[str, str] = {}
    if group := rows.named("Port_Group", rows.names.internal_group(InternalGroup.UPLINK)):
        for acl in group.below("ACL"):
            modes.update(dict.fromkeys(addresses_in(acl.values["match"]), "none"))
    for rule in rows.own("NAT"):
        if rule.values["type"] == "snat" and not rule.values["allowed_ext_ips"]:
            modes[rule.values["logical_ip"]] = "nat"
    return modes


def decode_subnets(rows: NetworkRows, modes: Mapping[str, str]) -> dict[str, SubnetRecord]:
    """Return the subnets by name.

    :param modes: the result of `hidden_cidrs`.
    """
    subnets = {}
    for switch in rows.own("Logical_Switch"):
        if subnet := subnet_marks(switch.ids):
            subnets[subnet.name] = _SubnetRows(rows, switch, subnet, modes).record()
    return subnets


class _SubnetRows:
    """The rows of one subnet."""

    def __init__(self, rows: NetworkRows, switch: NetworkRow, subnet: SubnetMarks, modes: Mapping[str, str]) -> None:
        self._rows = rows
        self._modes = modes
        self._dhcp_servers = switch.ids.get(marks.DHCP_SERVERS, "").split()
        self._cidrs = tuple(subnet.cidrs)
        self._router_port = rows.named("Logical_Router_Port", rows.names.router_port(subnet.name))
        self._advertised: Mapping[str, str] = self._router_port.values["ipv6_ra_configs"] if self._router_port else {}
        self._next_hops = switch.ids.get(marks.NEXT_HOPS)
        self._is_isolated = rows.named("Logical_Router", switch.name) is not None
        ports = switch.below("Logical_Switch_Port")
        self._localnet = rows.named("Logical_Switch_Port", rows.names.localnet(subnet.name))
        self._workloads = [port for port in ports if marks.WORKLOAD in port.ids]
        self._dhcp: dict[int, Mapping[str, str]] = {}  # the options by IP version
        for version in (4, 6):
            if row := rows.named("DHCP_Options", rows.names.dhcp_options(subnet.name, version)):
                self._dhcp[version] = row.values["options"]

    def record(self) -> SubnetRecord:
        """Return what the rows say."""
        localnet = self._localnet
        return SubnetRecord(
            cidr=self._cidrs,
            gateway=self._gateways(),
            outside=self._outside(),
            isolated=self._is_isolated,
            physical=localnet.values["options"].get("network_name", "") if localnet else "",
            vlan=(localnet.values.get("tag_request") or 0) if localnet else 0,
            dns=self._dns_servers(),
            domain=self._setting("domain_name", "dnssl", marks.DOMAIN),
            mtu=_number(self._setting("mtu", "mtu", marks.MTU)),
            link_local=self._link_local(),
            dhcp=tuple(self._dhcp_settings()),
        )

    def _gateways(self) -> Optional[Texts]:
        if self._router_port:
            return in_order(ips_of(self._router_port.values["networks"]))
        if server := self._dhcp.get(4, {}).get("server_id"):
            return (server,)
        gateways = self._next_hops or self._mark_of_workloads(marks.GATEWAYS)
        return None if gateways is None else in_order(gateways.split())[:1]  # as many as DHCP has

    def _outside(self) -> Texts:
        uplink = self._rows.named("Logical_Router_Port", self._rows.names.uplink_router_port)
        if uplink is None or self._is_isolated or self._localnet:
            return ()
        versions = set(map(version_of_text, uplink.values["networks"]))
        modes = {}
        for cidr in self._cidrs:
            if version_of_text(cidr) in versions:
                modes[version_of_text(cidr)] = self._modes.get(cidr, "routed")
        if len(set(modes.values())) > 1:
            return tuple(f"ipv{version} {mode}" for version, mode in modes.items())
        return tuple(set(modes.values()) - {"none"})

    def _mark_of_workloads(self, mark: str) -> Optional[str]:
        """Return the value of a mark, if all workloads have the same."""
        values = {port.ids.get(mark) for port in self._workloads}
        return values.pop() if len(values) == 1 else None

    def _setting(self, dhcp_option: str, advertised: str, mark: str) -> Optional[str]:
        """Return a value that guests get: by DHCP, by router advertisements, or from a driver."""
        if 4 in self._dhcp:
            return self._dhcp[4].get(dhcp_option, "").strip('"')
        if self._advertised:
            return self._advertised.get(advertised, "")
        return self._mark_of_workloads(mark)

    def _dns_servers(self) -> Optional[Texts]:
        if not self._dhcp:
            marked = self._mark_of_workloads(marks.DNS)
            return None if marked is None else self._offered_by_dhcp(marked.split())
        servers = []
        for options in self._dhcp.values():
            servers += options.get("dns_server", "").strip("{}").replace(",", " ").split()
        return tuple(servers)

    def _offered_by_dhcp(self, servers: list[str]) -> Texts:
        """Return the DNS servers that DHCP would offer, so that turning it off does not change them."""
        offered = []
        for version in map(version_of_text, self._cidrs):
            offered += [server for server in servers if version_of_text(server) == version]
        return tuple(offered)

    def _link_local(self) -> Optional[str]:
        if 6 not in map(version_of_text, self._cidrs):
            return None
        secured = [port.values["port_security"] for port in self._workloads if port.values["port_security"]]
        permit_any = {ANY_LINK_LOCAL in " ".join(entries).split() for entries in secured}
        if len(permit_any) != 1:
            return None
        return "any" if permit_any.pop() else "eui64"

    def _dhcp_settings(self) -> Iterator[str]:
        if not self._dhcp:
            yield from [SERVER + server for server in self._dhcp_servers] or OFF
        for options in self._dhcp.values():
            for key, value in sorted(options.items()):
                if key not in DHCP_FIELDS and (key, value) != _DEFAULT_LEASE:
                    yield f"{key} {value}"
        if 4 in self._dhcp:
            router = self._dhcp[4].get("router")
            usual_router = None if self._is_isolated else self._dhcp[4].get("server_id")
            if router != usual_router:
                yield f"router {router}" if router else NO_ROUTER
        elif self._advertised.get("router_preference") == "LOW" and not self._is_isolated:
            yield NO_ROUTER


def _number(text: Optional[str]) -> Optional[int]:
    return int(text) if text and text.isdecimal() else None
