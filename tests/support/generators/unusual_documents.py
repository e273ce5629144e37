# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate topology documents with unusual values: names that collide, numbers at the edges of ranges, free text in
options, and missing references.
"""

from __future__ import annotations

import copy
from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS, Kind
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Column
from ansible_collections.northbound.ovn.tests.support.generators.documents import (
    PLACES,
    Document,
    changed,
    has,
    with_random_rows,
)
from ansible_collections.northbound.ovn.tests.support.generators.options import valid
from ansible_collections.northbound.ovn.tests.support.samples.every_table_document import CHASSIS, PHYSICAL_NETWORK
from hypothesis import strategies as st

Strategy = st.SearchStrategy[Any]
Schema = dict[str, Any]

_NUMBERS = [-(2**63), -1, 0, 1, 2, 63, 64, 254, 255, 256, 4095, 4096, 32767, 32768, 65535, 65536]
_NUMBERS += [2**24 - 1, 2**24, 2**31 - 1, 2**31, 2**32 - 1, 2**32, 2**63 - 1]
_ADDRESSES = """
0.0.0.0 255.255.255.255 127.0.0.1 224.0.0.1 169.254.0.1 10.1.0.0 10.1.0.1 10.1.0.11 10.1.0.12 10.1.0.77
10.1.0.255 10.2.0.1 10.9.0.4 192.0.2.1 192.0.2.254
:: ::1 fe80::1 ff02::1 2001:db8:1::1 2001:db8:1::11 2001:db8:9::4 ::ffff:10.1.0.1
"""
_LENGTHS = {"/0", "/1", "/24", "/31", "/32", "/64", "/127", "/128"}
_MACS = (
    "00:00:00:00:00:00 ff:ff:ff:ff:ff:ff 01:00:5e:00:00:01 02:00:00:00:01:11 02:00:00:00:01:01 02:00:00:00:00:01 "
    "0A:0b:0:1:2:3"
)
_WORDS = (
    "true false none 0x10 1.5 10Mbit 1h -5 +5 07 router unknown dynamic ^vip $admins @group %s é ' \" \\ { } && , ; :"
)
_TEXTS = ["", " ", "a b", '"a"', "a\nb", "\t", "{10.1.0.1, 10.1.0.2}", "x" * 300]
_MATCHES = [
    "1",
    "0",
    "ip4",
    "ip6",
    "arp",
    "tcp.dst == 80",
    "udp && ip4.dst == $admins",
    "inport == @group",
    "outport == @group && ip4",
    "ct.est",
]
_MATCHES += [
    'inport == "{}"',
    'outport == "{}"',
    "ip4.src == ${}",
    "inport == @{}",
    'is_chassis_resident("{}")',
    'inport == "{}" && ip4',
]
# options with the name of something
_NAMES = {"name", "logical_port", "output_port", "peer", "parent_name", "chassis_name", "sink", "child_port", "meter"}


def rows_in(document: Document) -> Iterator[tuple[Kind, Document]]:
    """Return all rows of a document, with those below them."""
    for name, value in document.items():
        for row in value if isinstance(value, list) else [value]:
            yield from _with_rows_below(ROOTS[name], row)


def _with_rows_below(kind: Kind, row: Document) -> Iterator[tuple[Kind, Document]]:
    yield kind, row
    for option, branch in kind.branches.items():
        below = row.get(option) or []
        for inner in below if isinstance(below, list) else [below]:
            yield from _with_rows_below(branch.kind, inner)


def _names(document: Document) -> list[str]:
    """Return the names in a document, and those that OVN derives from them."""
    names = sorted(
        {
            str(row[option])
            for _kind, row in rows_in(document)
            for option in ("name", "chassis_name", "logical_port")
            if option in row
        }
    )
    return [
        CHASSIS,
        PHYSICAL_NETWORK,
        "missing",
        *names,
        *(form.format(name) for name in names for form in ("cr-{}", "{}_ip4", "{}_ip6", "{}-" + CHASSIS)),
    ]


def _text(names: list[str]) -> Strategy:
    addresses = _ADDRESSES.split()
    pools = [names, addresses, _MACS.split(), _WORDS.split(), _TEXTS, list(map(str, _NUMBERS))]
    network = st.builds("{}{}".format, st.sampled_from(addresses), st.sampled_from(sorted(_LENGTHS)))
    one = st.one_of(network, *map(st.sampled_from, pools))
    several = st.lists(one, min_size=2, max_size=3)
    return one | one | several.map(" ".join) | several.map(",".join)


def _value(column: Column, names: list[str]) -> Strategy:
    """Generate values for a column. Many are not valid."""
    if column.match:
        return st.builds(str.format, st.sampled_from(_MATCHES), st.sampled_from(names))
    if column.type == "bool":
        return st.booleans()
    if column.type == "dict":
        known = [key for key in column.keys if not key.endswith("*")] or column.choices or ["a"]
        return st.lists(st.sampled_from([*known, "no-such-key"]), min_size=1, max_size=8, unique=True).flatmap(
            lambda keys: st.fixed_dictionaries({key: _of_key(column, key, names) for key in keys})
        )
    if column.choices:
        one: Strategy = st.sampled_from(column.choices)
    elif column.type == "int" or column.elements == "int":
        one = st.sampled_from(_NUMBERS)
    else:
        one = st.sampled_from(names) if column.ref or column.option in _NAMES else _text(names)
    return st.lists(one, max_size=3) if column.type == "list" else one


def _of_key(column: Column, key: str, names: list[str]) -> Strategy:
    check = column.check_of(key)
    some = st.sampled_from(_NUMBERS) if column.values == "int" else _text(names) | st.sampled_from(names)
    return some | valid(check) | valid(check) if check else some


def _spoil(data: st.DataObject, document: Document) -> None:
    """Replace or add a value. Each table has the same chance, and maps with known keys a higher one."""
    rows = list(rows_in(document))
    table = data.draw(st.sampled_from(sorted({kind.entity.table for kind, _row in rows})))
    kind, row = data.draw(st.sampled_from([(kind, row) for kind, row in rows if kind.entity.table == table]))
    columns = list(kind.options.values())
    column = data.draw(
        st.sampled_from([*columns, *(column for column in columns if column.keys for dummy in range(5))])
    )
    value = data.draw(_value(column, _names(document)))
    row[column.option] = {**(row.get(column.option) or {}), **value} if isinstance(value, dict) else value


def unusual(data: st.DataObject, network: Document, schema: Schema) -> Document:
    """Generate a document from a working network. The module may refuse parts of it."""
    document = copy.deepcopy(network)
    for name in data.draw(st.lists(st.sampled_from(sorted(network)), max_size=len(network) // 2, unique=True)):
        del document[name]
    if data.draw(st.booleans()):
        document = with_random_rows(
            data, document, schema, data.draw(st.sampled_from([place for place in PLACES if has(place, schema)]))
        )
    for _number in range(data.draw(st.integers(2, 12))):
        _spoil(data, document)
    return document


def later_version(data: st.DataObject, document: Document, schema: Schema) -> Document:
    """Generate a changed version of a document."""
    later = changed(data, document, schema)
    for _number in range(data.draw(st.integers(0, 3))):
        _spoil(data, later)
    return later
