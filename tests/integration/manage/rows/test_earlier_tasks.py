# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""In check mode, a task can refer to rows that earlier tasks would have created."""

from __future__ import annotations

import json
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Entity
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities, inline_entities
from ansible_collections.northbound.ovn.tests.support.runner import Result, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import NAMES, build
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

Options = dict[str, Any]

EXPECTED = "check mode assumes that an earlier task creates it"
_ACL = {"direction": "to-lport", "priority": 1, "match": "ip4", "action": "allow-related"}
# The minimum of options that a new row needs beside its references. A table with a new reference needs an entry.
LEAST: dict[str, Options] = {
    "ACL": _ACL,
    "DNS": {"name": "new"},
    "Forwarding_Group": {"name": "new", "vip": "10.1.0.9", "vmac": "02:00:00:00:00:09", "child_port": ["web-1"]},
    "Load_Balancer": {"name": "new"},
    "Load_Balancer_Group": {"name": "new"},
    "Logical_Router": {"name": "new"},
    "Logical_Router_Policy": {"priority": 1, "match": "ip4", "action": "reroute", "nexthops": ["192.0.2.254"]},
    "Logical_Router_Port": {"name": "new", "mac": "02:00:00:00:00:09", "networks": ["10.1.0.1/24"]},
    "Logical_Router_Static_Route": {"ip_prefix": "10.9.0.0/16", "nexthop": "192.0.2.254"},
    "Logical_Switch": {"name": "new"},
    "Logical_Switch_Port": {"name": "new"},
    "NAT": {"type": "snat", "external_ip": "192.0.2.9", "logical_ip": "10.1.0.0/24"},
    "Network_Function": {"name": "new", "id": 7, "inport": "web-2", "outport": "web-2"},
    "Network_Function_Group": {"name": "new", "id": 7, "mode": "inline", "network_function": ["firewall"]},
    "Port_Group": {"name": "new"},
    "QoS": {"direction": "to-lport", "priority": 1, "match": "ip4", "action": {"dscp": 1}},
}


def _references(entity: Entity) -> Iterator[tuple[str, str, str, Any]]:
    """Return each option that refers to rows of other tables: its path, the table, a name, and the value of the
    option.
    """
    for parent in entity.parents:
        if parent.option:
            yield parent.option, parent.table, NAMES[parent.table][0], NAMES[parent.table][0]
    for column in entity.columns:
        if column.ref:
            name = NAMES[column.ref.table][0]
            yield column.option, column.ref.table, name, [name] if column.type == "list" else name
    for attachment in entity.attachments:
        name = NAMES[attachment.table][0]
        yield attachment.option, attachment.table, name, [name]
    for child in entity.children:
        for option, table, name, value in _references(child.entity):
            row = {"metadata": 7, option: value}  # Sample is the only inline row with references
            yield f"{child.option}: {option}", table, name, row if child.single else [row]


REFERENCES = [
    pytest.param(entity, *reference, id=f"{entity.table}-{reference[0]}")
    for entity in entities()
    if entity not in inline_entities()
    for reference in _references(entity)
]


def _warnings(result: Result) -> list[str]:
    """The texts of a result's warnings. Since ansible-core 2.19, each is a dictionary."""
    return warning_texts(result)


def _arguments(bench: Bench, entity: Entity, place: str, value: Any) -> Options:
    """The options of a new row, with one reference beside those that it needs."""
    option = place.split(":")[0]
    parents = {
        parent.option: NAMES[parent.table][0]
        for parent in entity.parents[:1]
        if option not in [other.option for other in entity.parents]
    }
    return {**LEAST[entity.table], **parents, option: value}


def _known(bench: Bench, entity: Entity, place: str) -> bool:
    """Whether this release of OVN has the reference."""
    columns = bench.db.schema["tables"].get(entity.table, {"columns": {}})["columns"]
    held = {column.option: column.name for column in entity.columns} | {
        child.option: child.column for child in entity.children
    }
    return bool(columns) and held.get(place.split(":")[0], next(iter(columns))) in columns


@pytest.mark.parametrize(("entity", "place", "table", "name", "value"), REFERENCES)
@pytest.mark.slow
def test_missing_row(bench: Bench, entity: Entity, place: str, table: str, name: str, value: Any) -> None:
    """On an empty database, check mode predicts the result that the task has after the rows were created."""
    module, arguments = entity.table.lower(), _arguments(bench, entity, place, value)
    if not _known(bench, entity, place):
        bench.refused(module, arguments, "OVN", code="schema_mismatch")
        return
    stamp = bench.db.stamp()
    predicted = bench.module(module, arguments, check=True, warnings=True)
    assert f"{place}: no {table} named '{name}'; {EXPECTED}" in _warnings(predicted)
    assert all(EXPECTED in warning or "OVN ignores this value" in warning for warning in _warnings(predicted))
    assert bench.module(module, arguments, fails="not_found")["failure"]["code"] == "not_found"
    assert bench.db.stamp() == stamp
    build(bench.db)
    done = bench.module(module, arguments)
    assert {**done, "uuid": None} == {
        key: value for key, value in predicted.items() if key not in ("warnings", "diagnostics")
    }


@pytest.mark.parametrize(("entity", "place", "table", "name", "value"), REFERENCES)
def test_wrong_name(bench: Bench, entity: Entity, place: str, table: str, name: str, value: Any) -> None:
    """Earlier tasks cannot create rows with these names."""
    arguments = _arguments(bench, entity, place, value)
    option = place.split(":")[0]
    if not _known(bench, entity, place):
        bench.refused(entity.table.lower(), arguments, "OVN", code="schema_mismatch")
        return
    wrong = ["7d1b5ab0-94f2-4b2c-8ac5-4f8a1c1e7b55"]
    wrong += ["web-1"] if table in ("Address_Set", "Port_Group") else ["edge-wan"] if table == "BFD" else []
    for other in wrong:
        changed = json.loads(json.dumps(arguments[option]).replace(json.dumps(name), json.dumps(other)))
        failed = bench.module(
            entity.table.lower(), {**arguments, option: changed}, check=True, fails=place.split(": ")[-1], warnings=True
        )
        assert place.split(": ")[-1] in failed["msg"]
        assert other in failed["msg"]


def test_ambiguous_name(bench: Bench) -> None:
    for _number in range(2):
        bench.db.transact({"op": "insert", "table": "Logical_Switch", "row": {"name": "web"}})
    bench.refused("logical_switch_port", {"switch": "web", "name": "web-1"}, "switch", "use the uuid", code="ambiguous")


def test_absent(bench: Bench) -> None:
    """Rows in a missing parent are already absent."""
    assert (
        bench.module("logical_switch_port", {"switch": "web", "name": "web-1", "state": "absent"}, check=True)[
            "changed"
        ]
        is False
    )


def test_port_of_another_switch(bench: Bench) -> None:
    bench.db.ctl("ls-add", "app", "--", "lsp-add", "app", "web-1")
    bench.refused("logical_switch_port", {"switch": "web", "name": "web-1"}, "switch", code=None)


def test_refuse(bench: Bench) -> None:
    """ACLs of a missing switch cannot be compared with others."""
    arguments = {"switch": "web", **_ACL, "refuse": ["no_default_drop", "contradicting_rules"]}
    assert EXPECTED in _warnings(bench.module("acl", arguments, check=True, warnings=True))[0]


@pytest.mark.parametrize(
    "arguments",
    [
        {
            "table": "Logical_Switch_Port",
            "where": {"name": "web-1"},
            "parent": {"table": "Logical_Switch", "where": {"name": "web"}},
        },
        {
            "table": "Logical_Switch_Port",
            "where": {"name": "web-1"},
            "parent": {"table": "Logical_Switch", "where": {"external_ids": {"id": "1"}}},
        },
        {"table": "Port_Group", "where": {"name": "group"}, "columns": {"ports": ["web-1"]}},
        {"table": "Load_Balancer_Group", "where": {"load_balancer": ["www"]}, "columns": {"name": "balancers"}},
    ],
)
def test_row(bench: Bench, arguments: Options) -> None:
    predicted = bench.module("row", arguments, check=True, warnings=True)
    assert predicted["changed"] is True
    assert [EXPECTED in warning for warning in _warnings(predicted)] == [True]
    assert bench.module("row", arguments, fails="not_found")["failure"]["code"] == "not_found"


def test_topology(bench: Bench) -> None:
    """A document can refer to rows that another one creates."""
    arguments = {
        "document": {
            "port_groups": [{"name": "new", "ports": ["web-1"]}],
            "logical_switches": [{"name": "new", "load_balancer": ["www"]}],
        }
    }
    predicted: Result = bench.module("topology", arguments, check=True, warnings=True)
    assert len(predicted["warnings"]) == 2
    assert all(EXPECTED in warning for warning in _warnings(predicted))
    bench.module("topology", arguments, fails="invalid_value")
    build(bench.db)
    assert bench.module("topology", arguments)["diff"] == predicted["diff"]


NETWORK = """
- northbound.ovn.logical_switch: {name: web}
- northbound.ovn.logical_switch_port: {switch: web, name: web-1, addresses: ["02:00:00:00:00:01 10.1.0.11"]}
- northbound.ovn.port_group: {name: front, ports: [web-1]}
- northbound.ovn.acl:
    port_group: front
    direction: to-lport
    priority: 1000
    match: outport == @front && tcp.dst == 443
    action: allow-related
- northbound.ovn.logical_router: {name: edge}
- northbound.ovn.logical_router_port: {router: edge, name: edge-web, mac: "02:00:00:00:01:01", networks: [10.1.0.1/24]}
- northbound.ovn.load_balancer: {name: www, vips: {"192.0.2.10:443": "10.1.0.11:443"}, switches: [web], routers: [edge]}
"""


@pytest.mark.slow
def test_playbook(nb: Ovsdb, sb: Ovsdb, directory: Path) -> None:
    """The first network of the README, and one of single tasks, with --check on an empty database."""
    (example,) = re.findall(r"```yaml\n# network\.yml\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)
    (play,) = yaml.safe_load(example)
    assert play["hosts"] == "ovn_central[0]"
    play.update(
        become=False, module_defaults={"group/northbound.ovn.nb": {"remotes": nb.remotes, "sb_remotes": sb.remotes}}
    )
    play["tasks"] += yaml.safe_load(NETWORK)
    (directory / "network.yml").write_text(yaml.safe_dump([play]))
    variables = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (directory / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"central1": variables}}}))
    environment = ansible(directory)
    command = [program("ansible-playbook"), "-i", "hosts.yml", "network.yml", "--check", "--diff"]
    stamp = nb.stamp()
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert f"changed={len(play['tasks'])} " in output
    assert " ".join(output.split()).count(EXPECTED) >= 5, output
    assert nb.stamp() == stamp
