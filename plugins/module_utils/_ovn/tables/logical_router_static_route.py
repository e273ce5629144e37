# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Logical_Router_Static_Route."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ..._base.addresses import number_of
from . import syntax
from .bfd import BFD_SESSION, check_sessions, refuse_stale_sessions
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, Foreign, InvalidRow, Parent, Similar
from .router_keys import STATIC_ROUTE

SELECTION_FIELDS = ("eth_src", "eth_dst", "ip_proto", "ip_src", "ip_dst", "ipv6_src", "ipv6_dst", "tp_src", "tp_dst")


def _check_route(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    row = {**(current or {}), **desired}
    nexthop = row.get("nexthop", "")
    prefix = desired.get("ip_prefix", "")
    if prefix.startswith("::ffff:") and "." in prefix:
        raise InvalidRow(
            f"OVN takes {prefix} for an IPv4 network with an invalid length",
            option="ip_prefix",
            remedy="write it in the form of IPv4, such as 192.0.2.0/24",
        )
    if nexthop == "discard" and row.get("output_port"):
        raise InvalidRow("not supported for a discard route", option="output_port", remedy="remove it")
    options = {**(current or {}).get("options", {}), **desired.get("options", {})}
    if nexthop == "discard" and options.get("ecmp_symmetric_reply") == "true":  # ovn-northd 25.03 crashes
        raise InvalidRow(
            "ecmp_symmetric_reply: not supported for a discard route", option="options", remedy="remove it"
        )
    if not nexthop and not row.get("output_port"):
        raise InvalidRow(
            "required unless output_port is set",
            option="nexthop",
            remedy="set the address of the next router, or discard",
        )
    if current and current.get("bfd") and number_of(nexthop) != number_of(current["nexthop"]):
        refuse_stale_sessions("bfd", desired, current, '""')
    if desired.get("bfd"):
        if nexthop in ("", "discard"):
            raise InvalidRow("only for a route whose nexthop is an address", option="bfd", remedy="remove it")
        check_sessions("bfd", [desired["bfd"]], [nexthop])


def _rivals_of_route(desired: dict[str, Any]) -> dict[str, Any]:
    """Return the values of discard routes to the same network, or of all routes if the route itself is one.

    With both, ovn-northd 25.03 crashes, and later releases discard all packets to the network.
    """
    if "ip_prefix" not in desired:
        return {}
    network = {
        "ip_prefix": desired["ip_prefix"],
        "policy": desired.get("policy") or "dst-ip",
        "route_table": desired.get("route_table") or "",
    }
    return network if desired.get("nexthop") == "discard" else {**network, "nexthop": "discard"}


def _is_for_ecmp(desired: Mapping[str, Any], _existing: Mapping[str, Any]) -> bool:
    """Whether a route has a setting that only makes sense with several next hops."""
    is_symmetric = desired.get("options", {}).get("ecmp_symmetric_reply") == "true"
    return is_symmetric or bool(desired.get("selection_fields"))


def _names_other_route(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Whether a task states a policy, table or port that a route with the same prefix and next hop does not have."""
    if "policy" in desired and desired["policy"] != (existing["policy"] or "dst-ip"):
        return True
    if "route_table" in desired and desired["route_table"] != existing.get("route_table", ""):
        return True
    return bool(existing["output_port"]) and desired.get("output_port") not in (None, existing["output_port"])


def _newer_route(desired: dict[str, Any], current: dict[str, Any]) -> tuple[str, str] | None:
    if "ip_prefix" not in desired and "nexthop" not in desired:
        return None
    prefix = desired.get("ip_prefix", current.get("ip_prefix"))
    nexthop = desired.get("nexthop", current.get("nexthop"))
    if not prefix or nexthop in (None, "", "discard") or (":" in prefix) is (":" in nexthop):
        return None
    # the NEWS of OVN says 24.09, which ignores it
    return (f"nexthop: a route between IPv4 and IPv6 ({prefix} via {nexthop})", "25.03")


LOGICAL_ROUTER_STATIC_ROUTE = Entity(
    table="Logical_Router_Static_Route",
    identity=("ip_prefix", "nexthop", "policy", "route_table", "output_port"),
    parents=(Parent("router", "Logical_Router", "static_routes"),),
    columns=(
        Column("ip_prefix", check=syntax.prefix, spellings=True, required=True),
        Column("nexthop", check=syntax.nexthop, spellings=True),
        Column("policy", choices=("dst-ip", "src-ip"), empty="dst-ip"),
        Column("route_table", empty=""),
        Column("output_port"),
        Column("selection_fields", "list", choices=SELECTION_FIELDS, since="25.03"),
        Column("bfd", ref=BFD_SESSION),
        Column("options", "dict", daemon_keys=frozenset({"origin"}), keys=STATIC_ROUTE),
        replace(EXTERNAL_IDS, daemon_keys=frozenset({"ic-learned-route"})),
    ),
    prepare=_check_route,
    foreign=(Foreign("external_ids", "ic-learned-route", beside=True),),
    rivals=_rivals_of_route,
    similar=(
        Similar(
            ("ip_prefix", "policy", "route_table"),
            unless=_is_for_ecmp,
            on_removal=False,
            is_key=True,
            resets=("nexthop", "output_port", "bfd"),
        ),
        Similar(("nexthop", "ip_prefix"), unless=_names_other_route, on_creation=False),
    ),
    edits_that_add=("ip_prefix", "policy", "route_table"),
    newer=_newer_route,
)
