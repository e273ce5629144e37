# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe ports with the names of port groups and switches, or with those of the module `network`."""

from __future__ import annotations

from collections.abc import Iterable

from ..._base.ovsdb.client import Client, Select
from ..._ovn import marks
from ..._ovn.graph.names import GROUP, INTERNET, SUBNET, WORKLOAD, Names, network_of
from ..._ovn.southbound.read import native_rows

_ROUTERS = Select("Logical_Router", (), ("external_ids",))
_LOCALNETS = Select("Logical_Switch_Port", (("type", "==", "localnet"),), ("_uuid", "name"))
_PREFIXES = {GROUP: "group", SUBNET: "subnet"}  # a group and a subnet often have the same name


class Labels:
    """The port groups and switches of a Northbound with at least two ports."""

    def __init__(self, northbound: Client) -> None:
        names = Names(northbound)
        networks = {network_of(row) for rows in names.named(SUBNET).values() for row in rows}
        ports = {row["_uuid"]: row["name"] for row in names.rows(WORKLOAD)}
        self._ports = {**names.of_ports, **_internet(northbound, names)}
        self._aliases = {port: {label} for port, label in self._ports.items()}
        found = []
        for kind, prefix in _PREFIXES.items():
            for row in names.rows(kind):
                label, network = row["name"], network_of(row)
                if network in networks and kind.mark in row["external_ids"]:
                    label = f"{prefix} {names.label(kind, row)}"
                    for alias in (
                        row["name"],
                        row["external_ids"][kind.mark],
                        f"{network}/{row['external_ids'][kind.mark]}",
                    ):
                        self._aliases.setdefault(alias, set()).add(label)
                if label and not (network in networks and label == f"{network}_sg"):  # the user has not named this one
                    found.append((label, frozenset(ports[port] for port in row["ports"] if port in ports)))
        self._groups = sorted((group for group in found if len(group[1]) > 1), key=lambda group: -len(group[1]))

    def meant_by(self, name: str) -> set[str]:
        """Return the labels that a name in the option `expected` stands for."""
        return {name, *self._aliases.get(name, ())}

    def of(self, ports: Iterable[str], known: frozenset[str]) -> list[str]:
        """Return names that stand for all of these ports, and for no other.

        :param known: the ports that can send and receive. Others, such as those to routers, do not count as members.
        """
        left, found = set(ports), []
        for name, members in self._groups:
            some = members & known
            if len(some) > 1 and some <= left:
                found.append(name)
                left -= some
        return sorted(found) + sorted(self._ports.get(port, port) for port in left)


def _internet(northbound: Client, names: Names) -> dict[str, str]:
    """Return the label of the port to the internet, if all networks have the same uplink."""
    routers, localnets = native_rows(northbound, _ROUTERS, _LOCALNETS)
    uplinks = {row["external_ids"].get(marks.UPLINK) for row in routers}
    members = {port for row in names.rows(SUBNET) if row["name"] in uplinks for port in row["ports"]}
    found = [row["name"] for row in localnets if row["_uuid"] in members]
    return {found[0]: INTERNET} if len(found) == 1 else {}
