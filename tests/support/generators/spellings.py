# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Other spellings of the values that `options.py` generates, and matches in several spellings."""

from __future__ import annotations

import re
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables import syntax
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Column, Entity

# Each line has the spellings of one expression.
MATCHES = [
    ("ip4", "(ip4)", "((ip4)) /* all */", "ip4 == 1"),
    ("ip4 && tcp.dst == 22", "tcp.dst==22&&ip4", "(ip4) && (22 == tcp.dst)", "ip4 && tcp.dst == {0x16}"),
    ("ip4.src == 10.0.0.1", "ip4.src == 10.0.0.1/32", "ip4.src == 10.0.0.1/255.255.255.255"),
    ("ip4.src == 10.0.0.0/8", "ip4.src == 10.0.0.0/255.0.0.0"),
    ("ip4.src == 10.0.0.0/9", "ip4.src\t==\n10.0.0.0/9"),
    ("ip6.src == 2001:db8::1", "ip6.src == 2001:DB8:0:0::0001/128"),
    ("eth.src == 02:00:00:00:00:0a", "eth.src == 02:00:00:00:00:0A"),
    ("tcp.dst == {80, 443}", "tcp.dst == {443 80 443}", "tcp.dst == 443 || tcp.dst == 80"),
    ("tcp.dst != {80, 443}", "!(tcp.dst == {443, 80})", "tcp.dst != 80 && tcp.dst != 443"),
    ("ip4 && (tcp || udp) && ip.ttl == 1", "(ip.ttl == 1 && (udp || tcp)) && ip4"),
    ("ip4 || (tcp && udp.dst == 1)", "(udp.dst == 1 && tcp) || ip4"),
    ("1024 <= tcp.src <= 2048", "tcp.src <= 2048 && tcp.src >= 1024"),
    ("ip4.src == {$admins, 10.0.0.1}", "ip4.src == {10.0.0.1, $admins}"),
]
_ADDRESSES = {
    "2001:db8::1": "2001:0DB8:0:0:0:0:0:1",
    "2001:DB8:0::1": "2001:db8::0001",
    "fe80::1": "FE80:0::1",
    "02:00:00:00:00:0A": "02:00:00:00:00:0a",
    "02-00-00-00-00-0a": "02:00:00:00:00:0A",
    "2:0:0:0:0:b": "02:00:00:00:00:0B",
}
_ADDRESS = re.compile("|".join(_ADDRESSES))
_PREFIXES = (syntax.prefix, syntax.nat_prefix, syntax.set_address)


def respelled(entity: Entity, task: dict[str, Any]) -> dict[str, Any]:
    """Return the same task with other forms of addresses and matches, and with its lists in reverse order."""
    other = dict(task)
    for column in entity.columns:
        if column.option in task:
            other[column.option] = _value(column, task[column.option])
    for child in entity.children:
        rows = task.get(child.option)
        if rows and child.single:
            other[child.option] = respelled(child.entity, rows)
        elif rows:
            other[child.option] = [respelled(child.entity, row) for row in reversed(rows)]
    return other


def _value(column: Column, value: Any) -> Any:
    if isinstance(value, list):
        return [_value(column, element) for element in reversed(value)]
    if isinstance(value, dict):
        return {_value(column, key): _value(column, value[key]) for key in reversed(value)}
    if not isinstance(value, str) or not value:
        return value
    if column.match:
        return _match(value)
    if column.check in _PREFIXES and "/" not in value:
        value += "/128" if ":" in value else "/32"
    return _ADDRESS.sub(lambda address: _ADDRESSES[address[0]], value)


def _match(text: str) -> str:
    for spellings in MATCHES:
        if text in spellings:
            return spellings[spellings.index(text) - 1]
    return f"( {text} )"
