# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks and conversion of documents without a server."""

from __future__ import annotations

import datetime
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.schema import Schema
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.validate import check_release
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.diff import RowChange, diff
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import (
    SHOWN,
    Node,
    Problems,
    by_kind,
    nodes,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.yaml import yaml_load
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.planner.batches import batches
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.planner.duplicates import (
    _refuse_contradictions,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.planner.owned_rows import name_in_list
from ansible_collections.northbound.ovn.tests.support.programs import schemas

pytestmark = pytest.mark.also_on_sid

SCHEMA = Schema(schemas("ovn-nb")[0].read_text())
WITHOUT_PEER = Schema(schemas("ovn-nb")[0].read_text().replace('"peer"', '"other"'))  # as in older releases
UUID = "11111111-1111-4111-8111-11111111111A"


def converted(document: Any) -> list[Node]:
    problems = Problems()
    found = nodes(document, problems)
    problems.raise_if_any()
    return found


_ITSELF: list[Any] = []
_ITSELF.append(_ITSELF)


@pytest.mark.parametrize(
    "value",
    [
        None,
        1,
        1.5,
        True,
        "x",
        b"x",
        {1},
        (1,),
        datetime.date(2026, 1, 1),
        [[]],
        [None],
        {1: 2},
        {None: {}},
        _ITSELF,
        float("nan"),
    ],
)
@pytest.mark.parametrize(
    "place", ["", "1", "logical_switches", "row", "name", "ports", "external_ids", "key", "uuid", "nb_global", "acls"]
)
def test_all_yaml_types(place: str, value: Any) -> None:
    """Documents with keys that are not strings, dates, sets, bytes, and lists that contain themselves."""
    switch: dict[Any, Any] = {"name": "web"}
    document: Any = {"logical_switches": [switch]}
    if place in ("", "row"):
        document = value if place == "" else {"logical_switches": [value]}
    elif place in ("1", "logical_switches", "nb_global"):
        document[1 if place == "1" else place] = value
    elif place == "key":
        switch["external_ids"] = {"a": value}
    else:
        switch[place] = value
    problems = Problems()
    found = nodes(document, problems)
    assert all(problem.problem for problem in problems.found)
    assert all(isinstance(node, Node) for node in found)


def test_input_remains() -> None:
    """The rows of a document share its values, but an older release, or another description of a shared row, changes
    only the rows.
    """
    sample = {"metadata": 1}
    acl = {
        "direction": "to-lport",
        "priority": 1,
        "match": "ip4",
        "action": "drop",
        "sample_new": sample,
        "sample_est": {"metadata": 1, "collectors": []},
    }
    port = {"name": "web-1", "peer": ""}
    (switch,) = converted({"logical_switches": [{"name": "web", "ports": [port], "acls": [acl]}]})
    _refuse_contradictions(by_kind([switch]), Problems())
    check_release(
        next(node for node in switch.walk() if node.desired.columns.get("name") == "web-1").desired, WITHOUT_PEER
    )
    assert sample == {"metadata": 1}
    assert port == {"name": "web-1", "peer": ""}


def test_number_as_key() -> None:
    with pytest.raises(InvalidValue, match=r"logical_switches\[0\]\.1: not a column of Logical_Switch"):
        converted({"logical_switches": [{"name": "web", 1: 2}]})


def test_limited_number_of_errors() -> None:
    with pytest.raises(InvalidValue, match=r"60 errors in the document.*and 10 more$") as caught:
        converted({"logical_switches": [{"name": f"s{number}", "ports": 1} for number in range(SHOWN + 10)]})
    assert len(str(caught.value.details).splitlines()) == SHOWN + 10


@pytest.mark.parametrize(
    ("table", "row", "names"),
    [
        ("logical_switches", {"name": "web"}, ["web"]),
        ("logical_switches", {"name": "web", "uuid": UUID}, ["web", UUID.lower()]),
        ("logical_switches", {"uuid": UUID}, [UUID.lower()]),
        ("dhcp_options", {"name": "leases", "cidr": "10.1.0.0/24"}, ["leases"]),
        ("dhcp_options", {"uuid": UUID, "name": "leases", "cidr": "10.1.0.0/24"}, ["leases", UUID.lower()]),
        ("bfd", {"logical_port": "wan", "dst_ip": "2001:DB8::1"}, ["wan 2001:db8::1"]),
    ],
)
def test_names_for_references(table: str, row: dict[str, Any], names: list[str]) -> None:
    assert converted({table: [row]})[0].names == names


def test_names_in_the_list_of_an_owner() -> None:
    binding = {"logical_port": "edge wan", "ip": "192.0.2.1", "mac": "02:00:00:00:00:01"}
    assert name_in_list(converted({"static_mac_bindings": [binding]})[0]) == "edge wan 192.0.2.1"
    assert name_in_list(converted({"load_balancer_groups": [{"name": "g", "uuid": UUID}]})[0]) == "g"


def test_batches_contain_all_references() -> None:
    """The ACL of web refers to the group, which refers to the function, which refers to the ports of web."""
    acl = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "allow", "network_function_group": "group"}
    document = {
        "address_sets": [{"name": "a"}, {"name": "b"}],
        "logical_switches": [
            {"name": "before"},
            {"name": "web", "ports": [{"name": "in"}], "acls": [acl]},
            {"name": "after"},
        ],
        "network_functions": [{"name": "function", "id": 1, "inport": "in"}],
        "network_function_groups": [{"name": "group", "id": 1, "mode": "inline", "network_function": ["function"]}],
        "port_groups": [{"name": "g", "ports": ["in"]}],
    }
    found = [[node.label for node in batch] for batch in batches(converted(document), 1, SCHEMA)]
    assert found == [["a"], ["b"], ["before"], ["web", "after", "function", "group"], ["g"]]
    sizes = [
        len(batch)
        for batch in batches(converted({"address_sets": [{"name": f"n{number}"} for number in range(7)]}), 3, SCHEMA)
    ]
    assert sizes == [3, 3, 1]


def test_diff_of_rows_with_the_same_name() -> None:
    where = ("meters", "logs", "bands", "Meter_Band")
    band = ROOTS["meters"].branches["bands"].kind.entity
    before, after = diff(
        [RowChange(band, where, None, {"rate": 1}), RowChange(band, where, {"rate": 2}, {"rate": 3})], {}
    )
    assert after == {"meters": {"logs": {"bands": {"Meter_Band": {"rate": 1}, "Meter_Band #2": {"rate": 3}}}}}
    assert before == {"meters": {"logs": {"bands": {"Meter_Band #2": {"rate": 2}}}}}


def test_texts_that_yaml_reads_as_numbers() -> None:
    """A file keeps what is written. Numbers remain numbers where an option is one."""
    text = """
      logical_switches:
        - name: 12:30:45
          external_ids: {a: 1_000, b: 0x1F, c: 1.10, d: 2026-12-21, e: 0010, f: 5, g: 1.5, 1_0: x}
          other_config: {requested-tnl-key: 1_000}
          ports: [{name: 5, tag_request: 0x10}, {name: 1e3}, {name: 10:11:22:33:44:55}]
    """
    problems = Problems()
    (switch,) = nodes(yaml_load(text), problems)
    assert not problems.found
    assert switch.desired.columns == {
        "name": "12:30:45",
        "external_ids": {
            "a": "1_000",
            "b": "0x1F",
            "c": "1.10",
            "d": "2026-12-21",
            "e": "0010",
            "f": "5",
            "g": "1.5",
            "1_0": "x",
        },
        "other_config": {"requested-tnl-key": "1000"},
    }
    assert [row.desired.columns for row in switch.walk()][1:] == [
        {"name": "5", "tag_request": 16},
        {"name": "1e3"},
        {"name": "10:11:22:33:44:55"},
    ]


@pytest.mark.parametrize("name", [True, datetime.date(2026, 12, 21)])
def test_names_that_yaml_reads_as_something_else(name: object) -> None:
    problems = Problems()
    nodes({"logical_switches": [{"name": name}]}, problems)
    (error,) = problems.found
    assert error.path == "logical_switches[0].name"
    assert error.remedy == "write it in quotes"


@pytest.mark.parametrize(
    ("document", "words"),
    [
        ({"subnets": {}, "load_balancers": {"www": {}}}, "network definition without a name"),
        ({"name": "shop", "subnets": {}}, "apply it with northbound.ovn.network"),
        ({"shop": {"name": "shop", "subnets": {}}}, "pass the value of shop"),
    ],
)
def test_network_definition_is_recognized(document: dict[str, Any], words: str) -> None:
    problems = Problems()
    nodes(document, problems)
    (problem,) = problems.found
    assert words in problem.message
