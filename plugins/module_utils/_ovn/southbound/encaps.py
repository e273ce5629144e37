# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether a deployment can use other tunnel types, and find its gateway chassis."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..match.check import check
from .chassis import chassis_info
from .ports import DATAPATHS, datapath_of
from .read import Row, native_rows

PREFERENCE = ("geneve", "stt", "vxlan")  # two chassis use the first type that both have
# VXLAN carries 24 bits: 12 for the datapath and 12 for the port, half of which are reserved for multicast groups. As
# soon as a chassis has VXLAN, ovn-northd numbers new datapaths and ports accordingly, but keeps existing larger
# numbers.
DATAPATH_KEYS, PORT_KEYS = 4095, 2047
_LISTED = 10
_LARGE_PORTS = Select("Port_Binding", (("tunnel_key", ">", PORT_KEYS),), ("_uuid", "logical_port"))
_LARGE_DATAPATHS = DATAPATHS._replace(where=(("tunnel_key", ">", DATAPATH_KEYS),))


def encap_info(
    northbound: Client, southbound: Client, types: list[str], names: Optional[list[str]] = None
) -> dict[str, Any]:
    """Return the tunnels of the chassis, the gateway chassis, and the problems that other tunnel types would cause.

    :param types: the tunnel types that `names` are to have.
    :param names: the chassis to change; by default all. The other chassis must still be able to reach them.
    """
    chassis = {row["name"]: row for row in chassis_info(southbound)["chassis"]}
    names = [name for name, row in chassis.items() if not row["is_vtep"]] if names is None else names
    problems = [
        f"{name} is not registered in the Southbound; deploy it, or omit it" for name in names if name not in chassis
    ]
    for name, row in chassis.items():
        own = sorted({encap["type"] for encap in row["encaps"]})
        if row["is_vtep"]:
            problems += (
                [f"{name} is a hardware VTEP, which only supports vxlan; keep vxlan as a second type"]
                if "vxlan" not in types
                else []
            )
            continue
        if name not in names and not set(own) & set(types):
            problems.append(
                f"{name} only has {', '.join(own)} and is not one of the chassis to change, "
                "so the others could not reach it; change it too, or remove it first"
            )
        lacking = [kind for kind in types if name in names and row["iface_types"] and kind not in row["iface_types"]]
        if lacking:
            problems.append(f"Open vSwitch on {name} does not support {', '.join(lacking)}")
    if min(types, key=PREFERENCE.index) == "vxlan":
        problems += _against_vxlan(northbound, southbound)
    return {
        "chassis": {
            name: [{"type": encap["type"], "ip": encap["ip"]} for encap in row["encaps"]]
            for name, row in chassis.items()
        },
        "gateways": [name for name, row in chassis.items() if row["gateway_ports"]],
        "problems": problems,
    }


def _against_vxlan(northbound: Client, southbound: Client) -> Iterator[str]:
    """Find what does not work with VXLAN between chassis."""
    datapaths, ports = native_rows(southbound, _LARGE_DATAPATHS, _LARGE_PORTS)
    if datapaths:
        names = [" ".join(reversed(datapath_of(row)[:2])) for row in datapaths]
        greater = f"these have greater ones: {_some(names)}. Set requested-tnl-key, or remove some"
        yield f"VXLAN supports tunnel keys up to {DATAPATH_KEYS} for switches and routers; {greater}"
    if ports:
        names = [row["logical_port"] for row in ports]
        greater = f"these have greater ones: {_some(names)}. Set requested-tnl-key, or remove some"
        yield f"VXLAN supports tunnel keys up to {PORT_KEYS} for the ports of a switch or router; {greater}"
    rules = [Select(table, (("direction", "==", "to-lport"),), ("_uuid", "match")) for table in ("ACL", "QoS")]
    options, *found = native_rows(northbound, Select("NB_Global", (), ("_uuid", "options")), *rules)
    if options and options[0]["options"].get("vxlan_mode") == "false":
        yield "NB_Global has options:vxlan_mode=false, which disables VXLAN between chassis; remove this option"
    without_inport = [row["match"] for rows in found for row in rows if _needs_inport(row)]
    if without_inport:
        yield (
            "VXLAN does not carry the ingress port, so to-lport rules with inport would no longer match: "
            f"{_some(without_inport)}; change these rules first"
        )


def _needs_inport(rule: Row) -> bool:
    if "inport" not in rule["match"]:
        return False
    try:
        expression = check(rule["match"])
    except ValueError:
        return False  # OVN ignores the rule
    return expression is None or any(comparison.field.name == "inport" for comparison in expression.comparisons)


def _some(names: list[str]) -> str:
    shown = sorted(names)[:_LISTED]
    return ", ".join(shown) + (f" and {len(names) - _LISTED} more" if len(names) > _LISTED else "")
