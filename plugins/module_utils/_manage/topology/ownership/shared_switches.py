# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Switches that owners share, such as that of a physical network.

The first owner creates one without its mark, and the last one removes it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from typing import NamedTuple

from ...._base.ovsdb.client import Client, Select
from ...._ovn.marks import SHARED
from ...._ovn.southbound.read import native_rows
from ...._ovn.tables.columns import OWNER_KEY
from ..document.nodes import Node

_MARKED = (("external_ids", "includes", ["map", [[SHARED, "true"]]]),)
_BELOW = ("ports", "acls", "qos_rules", "forwarding_groups")


class SharedSwitch(NamedTuple):
    """A shared switch.

    :param rows: table and name of the switch and of its shared ports, by uuid.
    :param users: the uuids of all other rows in it.
    """

    rows: dict[str, tuple[str, str]]
    users: set[str]


def is_shared(node: Node) -> bool:
    """Whether a document says that a row gets no owner."""
    return SHARED in node.desired.columns.get("external_ids", ())


def shared_switches(client: Client, ports: Collection[str]) -> Iterator[SharedSwitch]:
    """Return the shared switches that contain one of these ports."""
    (marked,) = native_rows(client, Select("Logical_Switch", _MARKED, ("_uuid", "name", "external_ids", *_BELOW)))
    without_owner = [switch for switch in marked if OWNER_KEY not in switch["external_ids"]]
    switches = [switch for switch in without_owner if any(uuid in ports for uuid in switch["ports"])]
    if not switches:
        return
    (shared_ports,) = native_rows(client, Select("Logical_Switch_Port", _MARKED, ("_uuid", "name")))
    for switch in switches:
        rows = {switch["_uuid"]: ("Logical_Switch", switch["name"])}
        for port in shared_ports:
            if port["_uuid"] in switch["ports"]:
                rows[port["_uuid"]] = ("Logical_Switch_Port", port["name"])
        users = set()
        for column in _BELOW:
            users.update(switch[column])
        yield SharedSwitch(rows, users - rows.keys())
