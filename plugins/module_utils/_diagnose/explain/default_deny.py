# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the default deny of security groups with the names that the user wrote for the module `network` or the
filter `security_groups`.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from ..._base.addresses import split_endpoint
from ..._base.errors import few
from ..._base.ovsdb.client import Select
from ..._manage.network.model import group_name
from ..._manage.security_groups.text import isolation, port_group_name
from ..._ovn import marks
from ..._ovn.fault import Fault
from ..._ovn.southbound.read import native_rows, where
from ..._ovn.tables.columns import OWNER_KEY
from .hops import Row, Way
from .internet import OUTSIDE
from .steps import destination, source

_PORTS = Select("Logical_Switch_Port", (), ("_uuid", "external_ids"))
_GROUPS = Select("Port_Group", (), ("name", "external_ids"))
_REPLY = (
    "A reply needs its own rule if the request is not tracked. Remove `stateful: "
    "false` from the rules of the request, or add a stateless rule to"
)


def without_rule(way: Way, cause: Fault, is_reply: bool) -> Optional[Fault]:
    """Return the cause if no rule of a port's security groups allows the packet; `None` if the ACL that drops it is not
    their default deny.
    """
    last, northbound = way.traced["decided_by"], way.network.northbound
    acl, prefix = last["row"]["row"], last["row"]["of"]["name"]
    deny = isolation(acl["direction"], prefix)[-1]
    if northbound is None or any(acl[column] != value for column, value in deny.items()):
        return None
    arrives = acl["direction"] == "to-lport"
    name = last["outport" if arrives else "inport"]
    for port in native_rows(northbound, where(_PORTS, "name", name))[0]:
        rows = native_rows(northbound, _GROUPS._replace(where=(("ports", "includes", ["uuid", port["_uuid"]]),)))[0]
        ids = {row["name"]: row["external_ids"] for row in rows}
        marked = {own: one[marks.SECURITY_GROUP] for own, one in ids.items() if marks.SECURITY_GROUP in one}
        if groups := sorted(group for own, group in marked.items() if own == f"{prefix}_{port_group_name(group)}"):
            workload = port["external_ids"].get(marks.WORKLOAD)
            packet = _packet(way.traced, arrives, is_reply)
            text = (
                f"No rule of {workload or name}'s security groups ({few(groups)}) allows "
                f"{f'the reply: {packet}' if is_reply else packet}."
            )
            place = _place(groups, prefix, ids.get(prefix, {}).get(OWNER_KEY), bool(workload))
            return replace(
                cause,
                text=text,
                remedy=f"{_REPLY if is_reply else 'If the packet should pass, add a rule to'} {place}.",
            )
    return None


def _packet(traced: Row, arrives: bool, is_reply: bool) -> str:
    """Return the packet as the rules see it, after NAT and load balancing.

    The port of a reply is the client's choice.
    """
    backends = [entry["backend"] for entry in traced["load_balancing"] if entry["backend"]]
    ports = [traced["packet"]["destination_port"], *filter(None, (split_endpoint(one)[1] for one in backends))]
    service = traced["packet"]["protocol"] + (f" {ports[-1]}" if ports[-1] and not is_reply else "")
    other = source(traced) if arrives else destination(traced)
    peer = "the internet" if other in OUTSIDE.values() else other
    return f"ingress {service} from {peer}" if arrives else f"egress {service} to {peer}"


def _place(groups: list[str], prefix: str, owner: Optional[str], is_workload: bool) -> str:
    """Return where the user has written the groups."""
    if owner and is_workload and prefix == group_name(owner, "sg"):
        return f"{' or '.join(f'security_groups.{group}' for group in groups)} of the network {owner}"
    document = f", and apply the document of {owner} again" if owner else ""
    return f"the group {' or '.join(groups)} in the input of the filter northbound.ovn.security_groups{document}"
