# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load_Balancer and its health checks."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from ..pools import undrained_mappings
from . import backends, syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Attachment, Child, Children, Column, Entity, InvalidRow
from .keys import Addition
from .service_keys import BALANCER, HEALTH_CHECK

SELECTION_FIELDS = ("eth_src", "eth_dst", "ip_src", "ip_dst", "ipv6_src", "ipv6_dst", "tp_src", "tp_dst")
_ZONE = Addition(r"^[^:]*:([\d.]+|\[.*\]):", "a backend in another availability zone", "25.09")

LOAD_BALANCER_HEALTH_CHECK = Entity(
    table="Load_Balancer_Health_Check",
    identity=("vip",),
    columns=(Column("vip", check=backends.vip_key), replace(OPTIONS, keys=HEALTH_CHECK), EXTERNAL_IDS),
)


def _has_port(address: str) -> bool:
    return address.startswith("[") or address.count(":") == 1


def _is_ipv6(address: str) -> bool:
    return address.count(":") > 1


def _check_options(desired: dict[str, Any], current: dict[str, Any] | None) -> None:
    """Refuse contradictory options, and backends without a source address for health checks.

    A distributed load balancer needs no source addresses.
    """
    options = {**(current or {}).get("options", {}), **desired.get("options", {})}
    if options.get("template") == "true" and options.get("affinity_timeout") not in (None, "0"):
        # with both, ovn-controller 23.03 stops installing flows
        raise InvalidRow(
            "affinity_timeout: OVN has no affinity for templates", option="options", remedy="remove it, or template"
        )
    mappings = desired.get("ip_port_mappings", {})
    if current and "options" in desired:
        mappings = {**current.get("ip_port_mappings", {}), **mappings}
    for address, port in mappings.items():
        if port and ":" not in port and options.get("distributed") != "true":
            raise InvalidRow(
                f'{address}: "{port}" has no source address for health checks',
                option="ip_port_mappings",
                remedy=f"write for example {port}:10.1.0.2, or set distributed to true in options",
            )


def _write_checked_vips(desired: dict[str, Any], current: dict[str, Any], checked: set[str]) -> None:
    """Rewrite existing virtual addresses with a health check in canonical form: ovn-northd compares them as text."""
    for key, targets in current.get("vips", {}).items():
        address = backends.canonical_vip(key)
        if address != key and address in checked and desired.get("vips") != {}:
            desired["vips"] = {address: targets, **desired.get("vips", {}), key: None}


def _newer_load_balancer(desired: dict[str, Any], current: dict[str, Any]) -> tuple[str, str] | None:
    mappings = {address: port for address, port in desired.get("ip_port_mappings", {}).items() if port}
    ports = [port for port in mappings.values() if ":" not in port]
    if ports:
        return f'ip_port_mappings: "{ports[0]}" without a source address, such as {ports[0]}:10.1.0.2,', "26.03"
    for address in mappings:
        if _is_ipv6(address) and address not in current.get("ip_port_mappings", {}):
            return f"ip_port_mappings: a health check of the IPv6 backend {address}", "23.03"
    return None


def _check_backends(vip: str, targets: str | None) -> None:
    if vip.startswith("^") or not targets or "^" in targets:  # template variables can have any value
        return
    addresses = [vip, *targets.split(",")]
    if len({_has_port(address) for address in addresses}) > 1:
        raise InvalidRow(
            f"{vip}: the virtual address and its backends must all have a port, or all have none", option="vips"
        )
    if len({_is_ipv6(address) for address in addresses}) > 1:
        raise InvalidRow(f"{vip}: the virtual address and its backends must all be IPv4, or all IPv6", option="vips")


def _check_load_balancer(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    existing = current or {}
    for vip, targets in (desired.get("vips") or {}).items():
        _check_backends(vip, targets)
    _check_options(desired, current)

    checked = {check["vip"] for check in children.get("health_checks", [])}
    if "health_checks" not in children:  # the existing ones remain
        for check in existing.get("health_check", []):
            if isinstance(check, dict):
                checked.add(backends.canonical_vip(check["vip"]))
    _write_checked_vips(desired, existing, checked)


LOAD_BALANCER = Entity(
    table="Load_Balancer",
    identity=("name",),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("vips", "dict", check=backends.backends, key_check=backends.vip, separator=","),
        Column("protocol", choices=("tcp", "udp", "sctp"), empty="tcp"),
        Column(
            "ip_port_mappings",
            "dict",
            check=backends.port_mapping,
            key_check=backends.mapped_address,
            additions=(_ZONE,),
            lasting=undrained_mappings,
        ),
        Column("selection_fields", "list", choices=SELECTION_FIELDS, later={"ipv6_src": "25.03", "ipv6_dst": "25.03"}),
        replace(OPTIONS, keys=BALANCER),
        EXTERNAL_IDS,
    ),
    children=(Child("health_check", LOAD_BALANCER_HEALTH_CHECK, option="health_checks"),),
    attachments=(
        Attachment("switches", "Logical_Switch", "load_balancer"),
        Attachment("routers", "Logical_Router", "load_balancer"),
    ),
    prepare=_check_load_balancer,
    newer=_newer_load_balancer,
)
