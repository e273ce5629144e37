# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the texts of rows name without a reference: addresses, ports, port groups and address sets."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable
from typing import Any

from ..._base.addresses import macs_of
from ..._base.ovsdb.excerpt import VersionedRow
from ..match.lexer import strings_in
from ..network.rule_marks import marked_rule
from ..network.rule_records import EndKind
from ..pools import PortMapping
from .island import numbers_of

_IPV4 = re.compile(r"\d+\.\d+\.\d+\.\d+(?:/[\d.]+)?")
_WITH_COLONS = re.compile(r"(?<![\w:])[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:]*(?:/[0-9A-Fa-f:]+)?")
_SET = re.compile(r"\$([\w.]+)")
_GROUP = re.compile(r"@([\w.]+)")
_OF_GROUP = re.compile(r"_ip[46]$")
_PORT_COLUMNS = ("parent_name", "logical_port", "sink")


class Mentions:
    """The names and addresses in some rows. A text that only looks like one makes a slice larger, and never wrong."""

    def __init__(self, rows: Iterable[VersionedRow]) -> None:
        self._rows = list(rows)
        self._matches = "\n".join(row.wire["match"] for row in self._rows if "match" in row.wire)

    def addresses(self) -> tuple[set[int], set[str]]:
        """Return the IP addresses and the MAC addresses in any column."""
        written = address_words(json.dumps([_as_written(row) for row in self._rows]))
        words = {part for word in written for part in word.split("/")}
        return numbers_of(words), set(macs_of(word for word in words if ":" in word))

    def address_sets(self) -> set[str]:
        """Return the address sets in matches."""
        return set(_SET.findall(self._matches))

    def groups(self) -> set[str]:
        """Return the port groups in matches, which mean only their members in the same switch."""
        return set(_GROUP.findall(self._matches))

    def groups_by_address(self) -> set[str]:
        """Return the port groups whose addresses are in matches, which mean all their members."""
        return {_OF_GROUP.sub("", name) for name in self.address_sets() if _OF_GROUP.search(name)}

    def ports(self) -> set[str]:
        """Return the ports in matches, and the parents, sinks and backends that can be in another switch."""
        names: set[str] = set()
        for row in self._rows:
            names.update(strings_in(row.wire.get("match", "")))
            names.update(row[column] for column in _PORT_COLUMNS if row[column])
            for mapping in (row["ip_port_mappings"] or {}).values():
                names.add(PortMapping.parse(mapping).port)
        return names


def _as_written(row: VersionedRow) -> dict[str, Any]:
    """Return a row without the addresses that a network has calculated for a rule. Its mark has the written ones.

    The prefixes around the network's own public addresses begin at those of its neighbors, but do not mean them.
    """
    rule = marked_rule({"external_ids": row["external_ids"]}) if row.table == "ACL" else None
    if rule is None or any(end.kind is EndKind.ADDRESS_SET for end in rule.ends | rule.excepted):
        return row.wire
    return {**row.wire, "match": ""}


def address_words(text: str) -> set[str]:
    """Return all that looks like an IP or MAC address, with its prefix length or mask."""
    return {*_IPV4.findall(text), *_WITH_COLONS.findall(text)}
