# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical_Switch_Port, and its health checks."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from typing import Any, Optional

from ..._base.addresses import parse_entry
from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Assigned, Child, Children, Column, Entity, Foreign, InvalidRow, Parent, Ref
from .keys import Addition
from .named import NAMED_DHCP_OPTIONS
from .service_keys import HEALTH_CHECK
from .switch_keys import SWITCH_PORT

LOGICAL_SWITCH_PORT_HEALTH_CHECK = Entity(
    table="Logical_Switch_Port_Health_Check",
    identity=("protocol", "src_ip", "port", "address"),
    since="26.03",
    columns=(
        Column("protocol", choices=("tcp", "udp", "icmp")),
        Column("src_ip", check=syntax.ip),
        Column("port", "int", empty=0),
        Column("address", check=syntax.ip),
        replace(OPTIONS, keys=HEALTH_CHECK),
    ),
)

PORT_TYPES = ("", "router", "switch", "localnet", "localport", "l2gateway", "vtep", "external", "virtual", "remote")


def _check_port(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    current = current or {}
    type_ = desired.get("type", current.get("type", ""))
    if type_ == "router" and current.get("type") == "external" and current.get("ha_chassis_group"):
        raise InvalidRow(
            "ovn-northd can no longer apply changes if an external port with a chassis group becomes a router port",
            option="type",
            remedy="first remove the port in a task with wait: sb",
        )
    addresses = desired.get("addresses") or []
    if "addresses" not in desired and current.get("type") == "router":
        addresses = current.get("addresses", [])
    if "router" in addresses and type_ != "router":
        raise InvalidRow('"router" is only for ports of the type router', option="addresses")
    if len(addresses) > 1 and sum("dynamic" in address.split() for address in addresses) > 1:
        raise InvalidRow('only one element can be "dynamic"', option="addresses")
    if "tag" in desired or "tag_request" in desired:
        _set_vlan(desired, current)
    if children or current.get("health_checks"):
        _check_health_checks(desired, current, children.get("health_checks"))


def _set_vlan(desired: dict[str, Any], current: dict[str, Any]) -> None:
    """Set the VLAN with `tag_request`. From it, ovn-northd derives `tag`, which other programs write directly."""
    is_nested = desired.get("parent_name", current.get("parent_name"))
    if desired.get("tag_request") == 0 and is_nested:
        return  # ovn-northd chooses a tag, unless the port has one
    if desired.get("tag") is not None:
        tag = desired.pop("tag")
        if desired.get("tag_request") not in (None, tag):
            raise InvalidRow(
                f"tag and tag_request: {tag} and {desired['tag_request']} differ", remedy="set only tag_request"
            )
        if tag != (current.get("tag_request") or current.get("tag")):
            desired["tag_request"] = tag
    if desired.get("tag_request") == 0:
        del desired["tag_request"]
        if current.get("tag_request") or current.get("tag"):
            desired.update(tag_request=None, tag=None)  # before 26.03.2, ovn-northd keeps a tag whose request is gone


def _check_health_checks(
    desired: dict[str, Any], current: dict[str, Any], checks: Optional[list[dict[str, Any]]]
) -> None:
    """Check the health checks of a task, or if it has none (`None`), that the existing ones still work."""
    if checks is None:
        _keep_health_checks(desired, current)
    elif checks:
        type_ = desired.get("type", current.get("type", ""))
        if type_:
            raise InvalidRow(f'only for ports of workloads, whose type is empty, not "{type_}"', option="health_checks")
        known = _fixed_addresses(desired.get("addresses", current.get("addresses", [])))
        for check in checks:
            _check_health_check(check, known)


def _keep_health_checks(desired: dict[str, Any], current: dict[str, Any]) -> None:
    """Refuse to disable existing health checks by removing their address, or by setting a type."""
    if not current.get("health_checks") or current.get("type"):
        return
    checked = {_canonical(check["address"]) for check in current["health_checks"] if isinstance(check, dict)}
    if not checked:
        return
    lost = checked & _fixed_addresses(current.get("addresses", []))
    if not desired.get("type"):
        lost -= _fixed_addresses(desired.get("addresses", current.get("addresses", [])))
    if lost:
        raise InvalidRow(
            f"OVN would no longer check {', '.join(sorted(lost))}",
            option="health_checks",
            remedy="set the health checks to keep, or [] for none",
        )


def _fixed_addresses(elements: Iterable[str]) -> set[str]:
    """Return the IP addresses of a port, except dynamic ones, which OVN does not check."""
    addresses: set[str] = set()
    for entry in map(parse_entry, elements):
        if not entry.dynamic:
            addresses.update(ip.address for ip in entry.ips)
    return addresses


def _canonical(address: str) -> str:
    try:
        return syntax.ip(address)
    except ValueError:
        return address


def _check_health_check(check: Mapping[str, Any], known: set[str]) -> None:
    protocol = check["protocol"]
    port = check.get("port", 0)
    address = check["address"]
    source = check["src_ip"]
    if protocol == "icmp" and port:
        raise InvalidRow(f"port {port}: not supported for icmp", option="health_checks", remedy="remove it")
    if protocol != "icmp" and not port:
        raise InvalidRow(
            f"port: required to check {address} with {protocol}; must be between 1 and 65535", option="health_checks"
        )
    if (":" in address) is not (":" in source):
        raise InvalidRow(
            f"src_ip {source} and address {address} must both be IPv4, or both IPv6", option="health_checks"
        )
    if address not in known:
        raise InvalidRow(
            f"{address} must be one of the port's fixed addresses ({', '.join(sorted(known)) or 'it has none'})",
            option="health_checks",
        )


LOGICAL_SWITCH_PORT = Entity(
    table="Logical_Switch_Port",
    identity=("name",),
    unique=True,
    parents=(Parent("switch", "Logical_Switch", "ports"),),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("type", choices=PORT_TYPES, later={"switch": "25.03"}),
        Column("addresses", "list", check=syntax.port_addresses),
        Column(
            "port_security",
            "list",
            check=syntax.port_security,
            additions=(Addition("^VRRPv3 ", "without a backport, VRRPv3", "26.03"),),
        ),
        Column("options", "dict", daemon_keys=frozenset({"interconn-tsp"}), keys=SWITCH_PORT),
        Column("enabled", "bool", empty=True),
        Column("parent_name"),
        Column("tag_request", "int"),
        Column("tag", "int", derived=lambda row: row["tag_request"] is not None),
        Column("peer", since="25.03"),
        Column("dhcpv4_options", ref=NAMED_DHCP_OPTIONS),
        Column("dhcpv6_options", ref=NAMED_DHCP_OPTIONS),
        Column("ha_chassis_group", ref=Ref("HA_Chassis_Group")),
        Column("mirror_rules", "list", ref=Ref("Mirror"), since="22.12"),
        EXTERNAL_IDS,
    ),
    children=(Child("health_checks", LOGICAL_SWITCH_PORT_HEALTH_CHECK, since="26.03"),),
    prepare=_check_port,
    assigned=(
        Assigned("dynamic_addresses", "addresses", lambda entries: "dynamic" in " ".join(entries).split()),
        Assigned("tag", "tag_request", lambda tag: tag is not None),
    ),
    consults=frozenset({"type", "parent_name", "tag_request", "tag", "addresses", "health_checks", "ha_chassis_group"}),
    # A user can have remote ports too. Tasks for these set the type.
    foreign=(Foreign("type", "remote"), Foreign("options", "interconn-tsp")),
)
