# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""NAT of a logical router."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Children, Column, Entity, InvalidRow, Likeness, Parent, Ref, Similar
from .forms import Form
from .router_keys import NAT_RULE


def _prepare_nat(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    _set_stateless(desired, is_new=current is None)
    existing = current or {}
    row = {**existing, **desired}
    _check_columns(row)
    _check_options(row["type"], {**existing.get("options", {}), **desired.get("options", {})})


def _set_stateless(desired: dict[str, Any], is_new: bool) -> None:
    """Ensure that the row has options:stateless. ovn-nbctl lr-nat-add crashes on a dnat_and_snat row without it."""
    options = desired.get("options") or {}
    is_cleared = "options" in desired and (not options or options.get("stateless", "") is None)
    if is_new or is_cleared:
        desired["options"] = {**options, "stateless": options.get("stateless") or "false"}


def _check_columns(row: dict[str, Any]) -> None:
    if row.get("external_mac") and not row.get("logical_port"):
        raise InvalidRow(
            "has no effect without logical_port",
            option="external_mac",
            remedy="set both, for a distributed floating address",
        )
    if row.get("logical_port") and row["type"] != "dnat_and_snat":
        raise InvalidRow(f"only for the type dnat_and_snat, not {row['type']}", option="logical_port")
    if row["type"] != "snat" and "/" in row["logical_ip"]:
        raise InvalidRow(
            f"{row['logical_ip']!r} is a network; must be a single address for the type {row['type']}",
            option="logical_ip",
        )
    if row.get("allowed_ext_ips") and row.get("exempted_ext_ips"):
        raise InvalidRow("allowed_ext_ips and exempted_ext_ips: mutually exclusive", remedy='set one of them to ""')
    if (":" in row["external_ip"]) != (":" in row["logical_ip"]):
        raise InvalidRow("external_ip and logical_ip: must both be IPv4, or both IPv6")
    if row.get("priority") and not row.get("match"):
        raise InvalidRow("only for a rule with match", option="priority", remedy="set match too, or remove priority")


def _check_options(type_: str, options: dict[str, Any]) -> None:
    if options.get("stateless") == "true" and type_ != "dnat_and_snat":
        raise InvalidRow("stateless: only for the type dnat_and_snat", option="options")
    if options.get("add_route") == "true" and type_ == "snat":
        raise InvalidRow("add_route: only for the types dnat and dnat_and_snat", option="options")


def _nat_rivals(desired: dict[str, Any]) -> dict[str, Any]:
    """Return the values with which another rule would apply to the same packets at equal priority.

    ovn-nbctl refuses such a rule too.
    """
    if desired.get("allowed_ext_ips") or desired.get("exempted_ext_ips"):
        return {}  # these rules apply to different external addresses
    conditions = {
        "external_port_range": "",
        "gateway_port": "",
        "match": "",
        "allowed_ext_ips": "",
        "exempted_ext_ips": "",
    }
    address = "logical_ip" if desired["type"] == "snat" else "external_ip"
    given = {column: desired[column] for column in ("type", address, *conditions) if desired.get(column)}
    return {**conditions, **given}


def _is_for_other_packets(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    """Whether two rules apply to opposite directions, at different gateway ports, or each to its own match."""
    if {desired["type"], existing["type"]} == {"snat", "dnat"}:
        return True
    for column in ("gateway_port", "match"):
        if desired.get(column) and existing.get(column) and desired[column] != existing[column]:
            return True
    return False


def _is_no_second_dnat(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    # The other types translate the source address, and two such rules for one host have their own warning.
    return desired["type"] != "dnat" or _is_for_other_packets(desired, existing)


NAT = Entity(
    table="NAT",
    identity=("type", "external_ip", "logical_ip", "external_port_range", "gateway_port", "match"),
    parents=(Parent("router", "Logical_Router", "nat"),),
    columns=(
        Column("type", choices=("snat", "dnat", "dnat_and_snat"), required=True),
        Column("external_ip", check=syntax.ip, spellings=True, required=True),
        Column("logical_ip", check=syntax.nat_prefix, spellings=True, required=True),
        Column("external_port_range", check=syntax.port_range, empty=""),
        Column("gateway_port", ref=Ref("Logical_Router_Port"), since="22.06"),
        Column("match", check=Form(str.strip), match=True, since="24.09", empty=""),
        Column("priority", "int", since="24.09", empty=0),
        Column("logical_port", check=syntax.quoted),
        Column("external_mac", check=syntax.mac),
        Column("allowed_ext_ips", ref=Ref("Address_Set")),
        Column("exempted_ext_ips", ref=Ref("Address_Set")),
        Column("options", "dict", keys=NAT_RULE),
        EXTERNAL_IDS,
    ),
    prepare=_prepare_nat,
    rivals=_nat_rivals,
    similar=(
        Similar(("external_ip", "logical_ip"), unless=_is_for_other_packets),
        Similar(("logical_ip", "external_ip", "type"), Likeness.NARROWER_NETWORK, unless=_is_for_other_packets),
        Similar(("match", "type", "external_ip", "logical_ip", "gateway_port"), Likeness.NARROWER_MATCH),
        Similar(("logical_ip", "type"), unless=_is_no_second_dnat, on_removal=False),
        # Rules with address sets have no rivals.
        Similar(("allowed_ext_ips", "type", "logical_ip"), unless=_is_for_other_packets, on_removal=False),
        Similar(("exempted_ext_ips", "type", "logical_ip"), unless=_is_for_other_packets, on_removal=False),
    ),
    edits_that_add=("type", "logical_ip", "gateway_port", "match"),
)
