# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which fields of which records each generated row follows from. Pure.

This mirrors `compile.py`. A change of a row or column that is missing here gets a line of its own, so an omission makes
the summary longer, and hides nothing.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cached_property, partial
from ipaddress import ip_address
from typing import Callable, NamedTuple, Optional

from ...._base.addresses import version_of_text
from ...._ovn import marks
from ...._ovn.match.acl_terms import STOPS
from ...._ovn.network.generated import AUDITED_PACKETS
from ...._ovn.network.links import DHCP_FIELDS, is_default_route
from ...._ovn.network.names import InternalGroup, internal_group_of
from ...._ovn.network.records import BalancerRecord, PeerRecord, Topic
from ...._ovn.network.rows import NetworkRow
from ...._ovn.network.stored import StoredNetwork
from ...._ovn.tables.named import NAME_KEY
from .causes import DENY_RULES, EXISTS, Causes, of_any, of_record, of_rule
from .filters import FILTER_GROUPS, NAMED_ADDRESSES, causes_of_filter, causes_of_link_local_policy, causes_of_policy

PARENT = "parent"  # in place of a column: the row that holds a row
_ROUTER_OPTIONS = ("mac_binding_age_threshold", "always_learn_from_arp_request", "dynamic_neigh_routers")
_ANY_LINK = (*of_any(Topic.SUBNET, EXISTS, "isolated", "physical"), *of_any(Topic.UPLINK, EXISTS))
_RATE_LIMITS = DENY_RULES + of_any(Topic.UNMATCHED, "action", "log")
_SNAT_OF_ROUTED = of_any(Topic.WORKLOAD, "floating_ip") + of_any(Topic.PEER, EXISTS)
_PORTS_OF_ROUTER = of_any(Topic.WORKLOAD, "forward") + of_any(Topic.BALANCER, "address", "port", "protocol")
_PUBLIC_ADDRESSES = (
    of_any(Topic.WORKLOAD, "floating_ip") + of_any(Topic.BALANCER, "address") + of_any(Topic.UPLINK, "address")
)
# Other rules can keep an excepted load balancer open, for some ports of the group.
_EXCEPTED_LISTENERS = of_any(Topic.GROUP, "rules") + of_any(Topic.WORKLOAD, "port") + _RATE_LIMITS
# What decides whether a peer can use a load balancer.
_OFFERS = of_any(Topic.BALANCER, "name", "subnet", "backends") + of_any(Topic.WORKLOAD, "subnet")


class RowCell(NamedTuple):
    """A column, or in it one key of a map or one reference of a set."""

    column: str
    key: str = ""


class RowOrigin(NamedTuple):
    """The changes that create, remove and rewrite a generated row.

    :param cells: by `COLUMN`, which stands for all of its keys, or by `COLUMN:KEY`. One without causes never changes.
    :param entries: by column, the function that returns the causes of a key; `None` if no record makes this key.
    """

    row: Causes
    cells: Mapping[str, Causes] = {}
    entries: Mapping[str, Callable[[str], Optional[Causes]]] = {}

    def causes_of(self, cell: RowCell) -> Optional[Causes]:
        """Return the causes of a cell; `None` if no record makes it."""
        if cell.column in self.entries:
            return self.entries[cell.column](cell.key)
        return self.cells.get(f"{cell.column}:{cell.key}", self.cells.get(cell.column))


def _fixed(*cells: str) -> dict[str, Causes]:
    return dict.fromkeys(cells, ())


def _marked(causes: Mapping[str, Causes]) -> dict[str, Causes]:
    return {f"external_ids:{mark}": of_mark for mark, of_mark in causes.items()}


def _uplink(*fields: str) -> Causes:
    return of_any(Topic.UPLINK, *fields)


def _peer(name: str) -> Causes:
    return of_record(Topic.PEER, name, *PeerRecord._fields)


class RowOrigins:
    """The origins of the rows of a network at one time."""

    def __init__(self, network: StoredNetwork) -> None:
        self._network = network
        self._rows = network.rows
        self._records = network.records
        self._name = network.name
        self._names = network.names
        self._readers: dict[str, Callable[[NetworkRow], Optional[RowOrigin]]] = {
            "ACL": self._acl,
            "Address_Set": self._address_set,
            "Copp": self._rate_limit,
            "DHCP_Options": self._dhcp_options,
            "DNS": self._dns,
            "Gateway_Chassis": self._gateway_chassis,
            "Load_Balancer": self._balancer,
            "Load_Balancer_Health_Check": self._health_check,
            "Logical_Router": self._router,
            "Logical_Router_Policy": self._policy,
            "Logical_Router_Port": self._router_port,
            "Logical_Router_Static_Route": self._route,
            "Logical_Switch": self._switch,
            "Logical_Switch_Port": self._switch_port,
            "Meter": self._rate_limit,
            "Meter_Band": self._band,
            "NAT": self._nat,
            "Port_Group": self._port_group,
        }

    def of(self, row: NetworkRow) -> Optional[RowOrigin]:
        """Return the origin of a row; `None` if no record makes it, as for a row of `document`."""
        if marks.SHARED in row.ids:
            cells = _fixed("type", "addresses", "options:network_name", "tag_request", f"external_ids:{marks.SHARED}")
            return RowOrigin(_uplink(EXISTS, "switch"), cells)
        if row.table not in self._readers:
            return None
        return self._readers[row.table](row)

    # -- links -------------------------------------------------------------------------

    def _subnet_named(self, row: NetworkRow, name_of: Callable[[str], str]) -> Optional[str]:
        """Return the subnet for which a method of `RowNames` returns the name of a row."""
        return next((subnet for subnet in self._records.subnets if name_of(subnet) == row.name), None)

    def _switch(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.owner in self._records.peers:
            return self._switch_of_peer(row.owner)
        if marks.SUBNET not in row.ids or not self._rows.is_own(row):
            return None
        subnet = row.ids[marks.SUBNET]
        cidr = of_record(Topic.SUBNET, subnet, "cidr")
        checks = of_any(Topic.BALANCER, "backends", "health_check", "address") + of_any(Topic.WORKLOAD, "subnet")
        renamed = of_record(Topic.SUBNET, subnet, EXISTS)
        gateway = of_record(Topic.SUBNET, subnet, "cidr", "gateway")
        cells = _marked(
            {marks.SUBNET: renamed, marks.CIDR: cidr, marks.ADDRESSES: checks + cidr, marks.GATEWAYS: gateway}
        )
        cells.update(_marked({marks.DHCP_SERVERS: of_record(Topic.SUBNET, subnet, "dhcp")}))
        cells.update(_marked({marks.NEXT_HOPS: of_record(Topic.SUBNET, subnet, "cidr", "gateway", "physical", "dhcp")}))
        cells["name"] = renamed
        cells["copp"] = _RATE_LIMITS
        connection = of_record(Topic.SUBNET, subnet, "isolated", "physical")
        entries = {
            "load_balancer": lambda uuid: self._attached(uuid, "Load_Balancer", connection),
            "dns_records": lambda uuid: self._attached(uuid, "DNS", ()),
        }
        return RowOrigin(of_record(Topic.SUBNET, subnet, EXISTS), cells, entries)

    def _switch_of_peer(self, peer: str) -> RowOrigin:
        entries = {
            "load_balancer": lambda uuid: self._attached(uuid, "Load_Balancer", _peer(peer) + _OFFERS),
            "dns_records": lambda uuid: self._attached(uuid, "DNS", _peer(peer)),
        }
        return RowOrigin((), {}, entries)

    def _attached(self, uuid: str, table: str, of_holder: Causes) -> Optional[Causes]:
        """Return the causes of a switch's or router's reference to a generated row."""
        row = self._rows.by_uuid.get(uuid)
        if row and row.owner in self._records.peers:
            return _peer(row.owner)
        origin = self.of(row) if row and row.table == table else None
        if row is None or origin is None:
            return None
        return origin.row + of_holder + of_record(Topic.BALANCER, row.ids.get(marks.LOAD_BALANCER, ""), "subnet")

    def _router(self, row: NetworkRow) -> Optional[RowOrigin]:
        entries = {"load_balancer": lambda uuid: self._attached(uuid, "Load_Balancer", _ANY_LINK)}
        if subnet := self._subnet_named(row, self._names.switch):
            return RowOrigin(of_record(Topic.SUBNET, subnet, "isolated"), {}, entries)
        if row.name != self._name:
            return None
        cells = _fixed(*(f"options:{key}" for key in _ROUTER_OPTIONS))
        cells.update(
            _marked(
                {
                    marks.UPLINK: _uplink("switch"),
                    marks.ADDRESSES: _uplink("address"),
                    marks.CHASSIS: _uplink("chassis"),
                }
            )
        )
        return RowOrigin(_ANY_LINK, cells, entries)

    def _router_port(self, row: NetworkRow) -> Optional[RowOrigin]:
        if marks.PEER in row.ids:
            return self._port_for_peer(row.ids[marks.PEER])
        if row.name == self._names.uplink_router_port:
            mtu = _uplink("mtu") + of_any(Topic.SUBNET, EXISTS, "mtu", "isolated", "physical")
            cells = {"mac": _uplink("address"), "networks": _uplink("address"), "options:gateway_mtu": mtu}
            return RowOrigin(_uplink(EXISTS), cells)
        link = self._subnet_named(row, self._names.router_port)
        if link is None:
            return None
        address = of_record(Topic.SUBNET, link, "cidr", "gateway")
        cells = {"mac": address, "networks": address, PARENT: of_record(Topic.SUBNET, link, "isolated")}
        advertised = {
            "address_mode": "dhcp",
            "send_periodic": "dhcp",
            "mtu": "mtu",
            "dnssl": "domain",
            "rdnss": "dns",
            "router_preference": "isolated",
        }
        for key, field in advertised.items():
            cells[f"ipv6_ra_configs:{key}"] = of_record(Topic.SUBNET, link, field, "cidr", "dhcp")
        return RowOrigin(of_record(Topic.SUBNET, link, EXISTS, "physical"), cells)

    def _port_for_peer(self, peer: str) -> RowOrigin:
        of_marks = {
            marks.PEER: (),
            marks.CIDR: of_record(Topic.PEER, peer, "cidr"),
            marks.SUBNETS: of_record(Topic.PEER, peer, "subnets"),
            marks.LOAD_BALANCERS: of_record(Topic.PEER, peer, "load_balancers"),
            marks.OFFERED: _peer(peer) + _OFFERS,
        }
        return RowOrigin(
            of_record(Topic.PEER, peer, EXISTS), {**_fixed("mac", "networks", "peer"), **_marked(of_marks)}
        )

    def _gateway_chassis(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.parent is None or row.parent.name != self._names.uplink_router_port:
            return None
        return RowOrigin(_uplink("chassis"), {"priority": _uplink("chassis")})

    def _route(self, row: NetworkRow) -> Optional[RowOrigin]:
        if not self._is_in_router(row):
            return None
        prefix = row.values["ip_prefix"]
        workload = self._network.workload_at(row.values["nexthop"])
        if workload and prefix in self._records.workloads[workload].routes:
            return RowOrigin(of_record(Topic.WORKLOAD, workload, "routes", "address"))
        for name, peer in self._records.peers.items():
            if prefix in peer.cidr and row.values["output_port"] == self._names.peer_link(name):
                return RowOrigin(of_record(Topic.PEER, name, "cidr"))
        return RowOrigin(_uplink("gateway")) if is_default_route(row) else None

    def _is_in_router(self, row: NetworkRow) -> bool:
        return row.parent is not None and row.parent.name == self._name

    def _policy(self, row: NetworkRow) -> Optional[RowOrigin]:
        is_in_router = self._is_in_router(row)
        causes = causes_of_policy(self._network, row) if is_in_router else causes_of_link_local_policy(row)
        return None if causes is None else RowOrigin(causes, _fixed("action"))

    def _nat(self, row: NetworkRow) -> Optional[RowOrigin]:
        inside = row.values["logical_ip"]
        cells = _fixed("options:stateless")
        if row.values["type"] == "dnat_and_snat" and (workload := self._network.workload_at(inside)):
            return RowOrigin(of_record(Topic.WORKLOAD, workload, "floating_ip", "address"), cells)
        causes: Causes = ()
        for name, subnet in self._records.subnets.items():
            if inside in subnet.cidr:
                causes += of_record(Topic.SUBNET, name, "cidr", "outside")
        if row.values["type"] != "snat" or not causes or not self._is_of_uplink(row.values["external_ip"]):
            return None
        if row.values["allowed_ext_ips"]:
            causes += _SNAT_OF_ROUTED
        causes += _PORTS_OF_ROUTER
        cells.update(allowed_ext_ips=causes, external_port_range=causes)
        return RowOrigin(causes + _uplink("address"), cells)

    def _is_of_uplink(self, address: str) -> bool:
        uplink = self._records.uplinks.get("")
        return uplink is not None and any(own.startswith(f"{address}/") for own in uplink.address)

    def _address_set(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.owner in self._records.peers:
            return RowOrigin((), {"addresses": _peer(row.owner) + _PUBLIC_ADDRESSES})
        names = [self._names.floating_ips(4), self._names.floating_ips(6)]
        names += map(self._names.translated_destinations, self._network.routed_cidrs)
        if row.name not in names:
            return None
        return RowOrigin(_SNAT_OF_ROUTED + of_any(Topic.SUBNET, "outside", "cidr"), {"addresses": _SNAT_OF_ROUTED})

    def _dhcp_options(self, row: NetworkRow) -> Optional[RowOrigin]:
        subnet = self._subnet_named(row, partial(self._names.dhcp_options, version=version_of_text(row.values["cidr"])))
        if subnet is None:
            return None
        cells = {
            "cidr": of_record(Topic.SUBNET, subnet, "cidr"),
            "options": of_record(Topic.SUBNET, subnet, "dhcp"),
            f"external_ids:{NAME_KEY}": (),
        }
        for key, field in DHCP_FIELDS.items():
            cells[f"options:{key}"] = of_record(Topic.SUBNET, subnet, field)
        cells["options:router"] += of_record(Topic.SUBNET, subnet, "dhcp", "isolated")
        return RowOrigin(of_record(Topic.SUBNET, subnet, EXISTS, "cidr", "dhcp"), cells)

    # -- ports -------------------------------------------------------------------------

    def _switch_port(self, row: NetworkRow) -> Optional[RowOrigin]:
        if marks.WORKLOAD in row.ids:
            return self._workload_port(row.ids[marks.WORKLOAD]) if self._rows.is_own(row) else None
        cells = _fixed("type", "addresses", "options:router-port")
        if row.name == self._names.uplink_switch_port:
            return RowOrigin(_uplink(EXISTS), {**cells, PARENT: _uplink("switch"), "options:nat-addresses": ()})
        if subnet := self._subnet_named(row, self._names.switch_port):
            return RowOrigin(of_record(Topic.SUBNET, subnet, EXISTS, "physical"), cells)
        if subnet := self._subnet_named(row, self._names.localnet):
            physical = of_record(Topic.SUBNET, subnet, "physical")
            cells.update({"options:network_name": physical, "tag_request": of_record(Topic.SUBNET, subnet, "vlan")})
            return RowOrigin(physical, cells)
        return None

    def _workload_port(self, name: str) -> RowOrigin:
        subnet = self._records.workloads[name].subnet

        def own(*fields: str) -> Causes:
            return of_record(Topic.WORKLOAD, name, *fields)

        def inherited(*fields: str) -> Causes:
            return own("subnet") + of_record(Topic.SUBNET, subnet, *fields)

        cells = {
            PARENT: own("subnet"),
            "addresses": own("address", "mac", "port_security"),
            "port_security": own("address", "mac", "port_security", "routes") + inherited("link_local", "cidr"),
            "dhcpv4_options": inherited("cidr", "dhcp"),
            "dhcpv6_options": inherited("cidr", "dhcp"),
            "options:requested-chassis": own("chassis"),
        }
        of_marks = {
            marks.WORKLOAD: own("name"),
            marks.SUBNET: own("subnet"),
            marks.ADDRESSES: own("address", "mac") + inherited("cidr"),
            marks.FLOATING_IPS: own("floating_ip"),
            marks.ROUTES: own("routes"),
            marks.NAMES: own("names"),
            marks.ON_DEMAND: own("on_demand"),
            marks.GATEWAYS: inherited("gateway", "isolated", "dhcp", "cidr"),
            marks.MTU: inherited("mtu"),
            marks.DNS: inherited("dns"),
            marks.DOMAIN: inherited("domain"),
        }
        return RowOrigin(own(EXISTS, "port"), {**cells, **_marked(of_marks)})

    # -- load balancers ------------------------------------------------------------------

    def _balancer(self, row: NetworkRow) -> Optional[RowOrigin]:
        if not self._rows.is_own(row):
            return None
        hairpin = of_any(Topic.WORKLOAD, "floating_ip", "subnet") + of_any(Topic.SUBNET, "cidr", "gateway")
        if marks.WORKLOAD in row.ids:
            workload = row.ids[marks.WORKLOAD]
            causes = of_record(Topic.WORKLOAD, workload, "name", "forward", "address") + _uplink("address")
            cells = {"protocol": (), "options:ct_flush": (), "vips": causes, f"external_ids:{marks.WORKLOAD}": causes}
            return RowOrigin(causes, {**cells, "options:hairpin_snat_ip": causes + hairpin})
        if marks.LOAD_BALANCER not in row.ids:
            return None
        name = row.ids[marks.LOAD_BALANCER]
        content = self._content_of_balancers[name]
        cells = {"protocol": of_record(Topic.BALANCER, name, "protocol"), "vips": content, "ip_port_mappings": content}
        place = of_record(Topic.BALANCER, name, "address", "subnet")
        cells["options:neighbor_responder"] = place + _uplink("address")
        cells["options:ct_flush"] = cells["protocol"]
        cells["options:hairpin_snat_ip"] = content + hairpin
        cells.update(_marked({marks.LOAD_BALANCER: (), marks.ADDRESSES: place, marks.SUBNET: place}))
        cells.update(_marked({marks.NAMES: of_record(Topic.BALANCER, name, "names")}))
        return RowOrigin(of_record(Topic.BALANCER, name, "name"), cells)

    @cached_property
    def _content_of_balancers(self) -> dict[str, Causes]:
        """Return the causes of the listeners, backends and health checks of each load balancer."""
        content = {}
        for name, balancer in self._records.balancers.items():
            causes = [*of_record(Topic.BALANCER, name, *BalancerRecord._fields), *of_any(Topic.SUBNET, "cidr")]
            for backend in balancer.backends:
                causes += of_record(Topic.WORKLOAD, backend, "address", "port")
            content[name] = tuple(causes)
        return content

    def _health_check(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.parent is None or marks.LOAD_BALANCER not in row.parent.ids:
            return None
        causes = of_record(Topic.BALANCER, row.parent.ids[marks.LOAD_BALANCER], *BalancerRecord._fields)
        return RowOrigin(causes, _fixed("options:success_count", "options:failure_count"))

    # -- DNS ---------------------------------------------------------------------------

    def _dns(self, row: NetworkRow) -> Optional[RowOrigin]:
        cells = _fixed("options:ovn-owned", f"external_ids:{NAME_KEY}")
        if row.name == self._name:
            return RowOrigin(of_any(Topic.SUBNET, EXISTS), cells, {"records": self._dns_names.get})
        for peer in self._records.peers:
            if row.name == self._names.peer_dns(peer):
                entries = {"records": partial(self._name_for_peer, peer)}
                return RowOrigin(of_record(Topic.PEER, peer, EXISTS), cells, entries)
        return None

    def _name_for_peer(self, peer: str, name: str) -> Optional[Causes]:
        return self._dns_names[name] + _peer(peer) + _OFFERS if name in self._dns_names else None

    @cached_property
    def _dns_names(self) -> dict[str, Causes]:
        domains = {subnet.domain for subnet in self._records.subnets.values() if subnet.domain}
        domains.add(f"{self._name.lower()}.internal")  # also that of a subnet whose rows do not show it
        names: dict[str, Causes] = {}
        for name, balancer in self._records.balancers.items():
            causes = of_record(Topic.BALANCER, name, "name", "names", "address") + of_any(Topic.SUBNET, "domain")
            _add_to_each(names, _dns_names([name, *balancer.names], domains), causes)
        for name, workload in self._records.workloads.items():
            causes = of_record(Topic.WORKLOAD, name, "name", "names", "address", "subnet")
            causes += of_record(Topic.SUBNET, workload.subnet, "domain", "isolated")
            pointers = [ip_address(address).reverse_pointer for address in workload.address]
            _add_to_each(names, [*_dns_names([name, *workload.names], domains), *pointers], causes)
        return names

    # -- port groups ---------------------------------------------------------------------

    def _port_group(self, row: NetworkRow) -> Optional[RowOrigin]:
        if marks.SECURITY_GROUP in row.ids and self._rows.is_own(row):
            causes = of_record(Topic.GROUP, row.ids[marks.SECURITY_GROUP], EXISTS)
            cells = _fixed(f"external_ids:{marks.SECURITY_GROUP}")
            return RowOrigin(causes, cells, {"ports": lambda uuid: self._member(uuid, ("groups",), ())})
        purpose = internal_group_of(self._name, row.name)
        if purpose is None:
            return None
        group = FILTER_GROUPS[purpose]
        return RowOrigin(group.exists, {}, {"ports": lambda uuid: self._member(uuid, group.joins_by, group.members)})

    def _member(self, uuid: str, fields: tuple[str, ...], of_all: Causes) -> Optional[Causes]:
        """Return the causes of a port's membership in a port group.

        :param fields: those of a workload that decide about it.
        """
        port = self._rows.by_uuid.get(uuid)
        origin = self.of(port) if port else None
        if port is None or origin is None:
            return None
        return origin.row + of_all + of_record(Topic.WORKLOAD, port.ids.get(marks.WORKLOAD, ""), *fields)

    def _acl(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.uuid in self._network.rule_of_acl:
            causes = of_rule(self._network.rule_of_acl[row.uuid])
            closes = row.values["action"] in STOPS or row.values["match"].endswith(AUDITED_PACKETS)
            if closes and not self._network.rule_of_acl[row.uuid].denies:
                causes += _EXCEPTED_LISTENERS
            cells = dict.fromkeys(("action", "log", "severity", "meter", "name"), causes)
            cells.update(_marked({"comment": causes, marks.RULE: causes}))
            return RowOrigin(causes + NAMED_ADDRESSES if marks.RULE in row.ids else causes, cells)
        if row.parent and marks.DHCP_SERVERS in row.parent.ids:
            return self._external_dhcp_acl(row, row.parent)
        purpose = internal_group_of(self._name, row.parent.name) if row.parent else None
        of_filter = causes_of_filter(purpose, row) if purpose else None
        if of_filter is None:
            return None
        if purpose not in (InternalGroup.DEFAULT_DENY, InternalGroup.NAME_LOOKUPS):
            return RowOrigin(of_filter, _fixed("action"))
        cells = dict.fromkeys(("log", "name", "meter"), of_any(Topic.UNMATCHED, "action", "log"))
        return RowOrigin(of_filter, {**cells, "action": of_any(Topic.UNMATCHED, "action")})

    def _external_dhcp_acl(self, row: NetworkRow, switch: NetworkRow) -> Optional[RowOrigin]:
        is_dhcp = row.values["match"].endswith(("udp.dst == 67", "udp.dst == 68", "udp.dst == 546"))
        if not is_dhcp or row.values["action"] != "allow":
            return None
        causes = of_record(Topic.SUBNET, switch.ids.get(marks.SUBNET, ""), "dhcp", "cidr")
        return RowOrigin(causes + of_any(Topic.WORKLOAD, "address", "mac", "groups", "port"), _fixed("action"))

    # -- rate limits ---------------------------------------------------------------------

    def _rate_limit(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.name not in (self._names.log_meter, self._names.reject_meter):
            return None
        return RowOrigin(_RATE_LIMITS, _fixed("unit", "fair", "meters:reject"))

    def _band(self, row: NetworkRow) -> Optional[RowOrigin]:
        if row.parent is None or self._rate_limit(row.parent) is None:
            return None
        rate = of_any(Topic.UNMATCHED, "rate")
        return RowOrigin(rate, {"action": (), "rate": rate, "burst_size": rate})


def _dns_names(names: Iterable[str], domains: Iterable[str]) -> list[str]:
    """Return some names alone, and in each domain."""
    spellings = []
    for name in map(str.lower, names):
        spellings += [name, *(f"{name}.{domain}" for domain in domains)]
    return spellings


def _add_to_each(causes_by_name: dict[str, Causes], names: Iterable[str], causes: Causes) -> None:
    for name in names:
        causes_by_name[name] = causes_by_name.get(name, ()) + causes
