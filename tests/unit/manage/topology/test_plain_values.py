# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The quick tests for values of documents must accept only what the complete checks leave unchanged."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.typed import WrittenInt, typed
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS, Kind
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.suspect_values import (
    SuspectValue,
    validate,
)

TEXTS = (
    *(
        "",
        " ",
        "a",
        "router",
        "unknown",
        "dynamic",
        "true",
        "TRUE",
        "tcp",
        "lport",
        "-1",
        "0",
        "007",
        "10",
        "1000.0",
        'a"b',
        "__a",
        "a b",
        "*",
    ),
    *(
        "10.0.0.1",
        "10.0.0.1/24",
        "10.0.0.0/24",
        "2001:DB8::1",
        "2001:db8::1",
        "02:00:00:00:00:0A",
        "02:00:00:00:00:0a",
        "2:0:0:0:0:a",
    ),
    *(
        "02:00:00:00:00:0a 10.0.0.1",
        "02:00:00:00:00:0a  10.0.0.1",
        "02-00-00-00-00-0a",
        "10.0.0.1:80",
        "northbound.ovn:owner",
        "interconn-tsp",
    ),
)
VALUES: tuple[Any, ...] = (
    *TEXTS,
    *(
        None,
        0,
        1,
        -1,
        1.5,
        True,
        WrittenInt(31),
        [],
        {},
        [1],
        [None],
        ["b", "a"],
        ["a", "a"],
        {"a": 1},
        {1: "a"},
        {"a": None},
    ),
    *([text] for text in TEXTS),
    *(
        {key: text}
        for key in ("a", "*", "northbound.ovn:owner", "router-port", "requested-tnl-key", "interconn-tsp", "subnet")
        for text in TEXTS
    ),
)


def _kinds(kinds: Iterable[Kind]) -> Iterator[Kind]:
    for kind in kinds:
        yield kind
        yield from _kinds(branch.kind for branch in kind.branches.values())


def _is_plain(kind: Kind, option: str, value: Any) -> bool:
    try:
        return kind.plain[option](value)
    except ValueError:
        return False


@pytest.mark.parametrize(
    "kind", {kind.entity.table: kind for kind in _kinds(ROOTS.values())}.values(), ids=lambda kind: kind.entity.table
)
def test_plain_values_need_no_conversion(kind: Kind) -> None:
    for option in kind.plain:
        column = kind.options[option]
        for value in (value for value in VALUES if _is_plain(kind, option, value)):
            suspects: list[SuspectValue] = []
            found = validate(kind.entity, column, typed(column, value), suspects)
            assert (found, type(found), suspects) == (value, type(value), []), option


def test_addresses_are_plain() -> None:
    """Most values of a large document are names and addresses."""
    ports = ROOTS["logical_switches"].branches["ports"].kind
    assert _is_plain(ports, "name", "web-1")
    assert _is_plain(ports, "addresses", ["02:00:00:00:00:0a 10.0.0.1"])
    assert _is_plain(ports, "external_ids", {"a": "b"})
    assert not _is_plain(ports, "addresses", ["02:00:00:00:00:0A 10.0.0.1"])
