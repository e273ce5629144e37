# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether a deployment can use other tunnel types, and find its gateway chassis."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..._base.text import few
from ..match.check import check
from ..mtu import PREFERENCE
from .chassis import chassis_info
from .ports import DATAPATHS, datapath_of
from .read import Row, native_rows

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
    """Return the gateway chassis, and the problems that other tunnel types would cause.

    Two chassis use only the first type in `PREFERENCE` that both have. Without a common type, they have no tunnel.

    :param types: the tunnel types that `names` are to have.
    :param names: the chassis to change; by default all. The other chassis must still be able to reach them.
    """
    chassis = {row["name"]: row for row in chassis_info(southbound)["chassis"]}
    if names is None:
        names = [name for name, row in chassis.items() if not row["is_vtep"]]

    problems = []
    for name in names:
        if name not in chassis:
            problems.append(f"{name} is not registered in the Southbound; deploy it, or omit it")
    for name, row in chassis.items():
        problem = _problem_of_chassis(row, types, is_changed=name in names)
        if problem:
            problems.append(problem)
    if min(types, key=PREFERENCE.index) == "vxlan":
        problems += _against_vxlan(northbound, southbound)

    gateways = [name for name, row in chassis.items() if row["gateway_ports"]]
    return {"gateways": gateways, "problems": problems}


def _problem_of_chassis(chassis: Row, types: list[str], is_changed: bool) -> Optional[str]:
    """Return why a chassis would have no tunnel of these types, or `None`."""
    name = chassis["name"]
    if chassis["is_vtep"]:
        if "vxlan" not in types:
            return f"{name} is a hardware VTEP, which only supports vxlan; keep vxlan as a second type"
    elif is_changed:
        lacking = [kind for kind in types if kind not in chassis["iface_types"]]
        if lacking and chassis["iface_types"]:
            return f"Open vSwitch on {name} does not support {', '.join(lacking)}"
    else:
        current = {encap["type"] for encap in chassis["encaps"]}
        if current.isdisjoint(types):
            return (
                f"{name} only has {', '.join(sorted(current))} and is not one of the chassis to change, "
                "so the others could not reach it; change it too, or remove it first"
            )
    return None


def _against_vxlan(northbound: Client, southbound: Client) -> Iterator[str]:
    """Find what does not work with VXLAN between chassis."""
    datapaths, ports = native_rows(southbound, _LARGE_DATAPATHS, _LARGE_PORTS)
    if datapaths:
        names = [f"{datapath.kind} {datapath.name}" for datapath in map(datapath_of, datapaths)]
        greater = f"these have greater ones: {few(sorted(names), _LISTED)}. Set requested-tnl-key, or remove some"
        yield f"VXLAN supports tunnel keys up to {DATAPATH_KEYS} for switches and routers; {greater}"
    if ports:
        names = [row["logical_port"] for row in ports]
        greater = f"these have greater ones: {few(sorted(names), _LISTED)}. Set requested-tnl-key, or remove some"
        yield f"VXLAN supports tunnel keys up to {PORT_KEYS} for the ports of a switch or router; {greater}"
    rules = [Select(table, (("direction", "==", "to-lport"),), ("_uuid", "match")) for table in ("ACL", "QoS")]
    options, acls, qos_rules = native_rows(northbound, Select("NB_Global", (), ("_uuid", "options")), *rules)
    if options and options[0]["options"].get("vxlan_mode") == "false":
        yield "NB_Global has options:vxlan_mode=false, which disables VXLAN between chassis; remove this option"
    without_inport = [row["match"] for row in acls + qos_rules if _needs_inport(row)]
    if without_inport:
        yield (
            "VXLAN does not carry the ingress port, so to-lport rules with inport would no longer match: "
            f"{few(sorted(without_inport), _LISTED)}; change these rules first"
        )


def _needs_inport(rule: Row) -> bool:
    if "inport" not in rule["match"]:
        return False
    try:
        expression = check(rule["match"])
    except ValueError:
        return False  # OVN ignores the rule
    return expression is None or any(comparison.field.name == "inport" for comparison in expression.comparisons)
