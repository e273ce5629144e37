# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load_Balancer and its health checks."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

from . import backends as _backends
from . import syntax
from .columns import EXTERNAL_IDS, OPTIONS
from .declare import Attachment, Child, Children, Column, Entity
from .keys import Addition
from .service_keys import BALANCER, HEALTH_CHECK

SELECTION_FIELDS = ("eth_src", "eth_dst", "ip_src", "ip_dst", "ipv6_src", "ipv6_dst", "tp_src", "tp_dst")
_ZONE = Addition(r"^[^:]*:([\d.]+|\[.*\]):", "a backend in another availability zone", "25.09")

LOAD_BALANCER_HEALTH_CHECK = Entity(
    table="Load_Balancer_Health_Check",
    identity=("vip",),
    columns=(Column("vip", check=_backends.vip_key), replace(OPTIONS, keys=HEALTH_CHECK), EXTERNAL_IDS),
)


def _has_port(address: str) -> bool:
    return address.startswith("[") or address.count(":") == 1


def _is_ipv6(address: str) -> bool:
    return address.count(":") > 1


def _canonical_vip(key: str) -> str:
    try:
        return _backends.vip(key)
    except ValueError:
        return key


def _check_options(desired: dict[str, Any], current: dict[str, Any] | None) -> None:
    """Refuse contradictory options, and backends without a source address for health checks, unless the load balancer
    is distributed.
    """
    options = {**(current or {}).get("options", {}), **desired.get("options", {})}
    if options.get("template") == "true" and options.get("affinity_timeout") not in (None, "0"):
        # with both, ovn-controller 23.03 stops installing flows
        raise ValueError("options: affinity_timeout: OVN has no affinity for templates; remove it, or template")
    for address, port in desired.get("ip_port_mappings", {}).items():
        if port and ":" not in port and options.get("distributed") != "true":
            raise ValueError(
                f'ip_port_mappings: {address}: "{port}" has no source address for health checks; '
                f"write for example {port}:10.1.0.2, "
                "or set distributed to true in options"
            )


def _write_checked_vips(desired: dict[str, Any], current: dict[str, Any], checked: set[str]) -> None:
    """Rewrite existing virtual addresses that have a health check in their canonical form, because ovn-northd compares
    them as text.
    """
    for key, backends in current.get("vips", {}).items():
        address = _canonical_vip(key)
        if address != key and address in checked and desired.get("vips") != {}:
            desired["vips"] = {address: backends, **desired.get("vips", {}), key: None}


def _newer_load_balancer(desired: dict[str, Any], current: dict[str, Any]) -> tuple[str, str] | None:
    mappings = {address: port for address, port in desired.get("ip_port_mappings", {}).items() if port}
    ports = [port for port in mappings.values() if ":" not in port]
    if ports:
        return f'ip_port_mappings: "{ports[0]}" without a source address, such as {ports[0]}:10.1.0.2,', "26.03"
    added = [
        address for address in mappings if _is_ipv6(address) and address not in current.get("ip_port_mappings", {})
    ]
    return (f"ip_port_mappings: a health check of the IPv6 backend {added[0]}", "23.03") if added else None


def _check_load_balancer(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    for vip, backends in (desired.get("vips") or {}).items():
        if vip.startswith("^") or not backends or "^" in backends:  # template variables can have any value
            continue
        addresses = [vip, *backends.split(",")]
        if len({_has_port(address) for address in addresses}) > 1:
            raise ValueError(
                f"vips: {vip}: the virtual address and its backends must all have a port, or all have none"
            )
        if len({_is_ipv6(address) for address in addresses}) > 1:
            raise ValueError(f"vips: {vip}: the virtual address and its backends must all be IPv4, or all IPv6")
    vips = set() if desired.get("vips") == {} else set(map(_canonical_vip, (current or {}).get("vips", {})))
    for key, backends in (desired.get("vips") or {}).items():
        (vips.discard if backends is None else vips.add)(key)
    checked = {check["vip"] for check in children.get("health_checks", [])}
    for vip in sorted(checked - vips):
        raise ValueError(f"health_checks: {vip} must be one of vips ({', '.join(sorted(vips))})")
    _check_options(desired, current)
    kept = (
        []
        if "health_checks" in children
        else [check for check in (current or {}).get("health_check", []) if isinstance(check, dict)]
    )
    _write_checked_vips(desired, current or {}, checked | {_canonical_vip(check["vip"]) for check in kept})


LOAD_BALANCER = Entity(
    table="Load_Balancer",
    identity=("name",),
    columns=(
        Column("name", check=syntax.non_empty),
        Column("vips", "dict", check=_backends.backends, key_check=_backends.vip),
        Column("protocol", choices=("tcp", "udp", "sctp"), empty="tcp"),
        Column(
            "ip_port_mappings",
            "dict",
            check=_backends.port_mapping,
            key_check=_backends.mapped_address,
            additions=(_ZONE,),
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
