# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A view shows the rows of a real server as a transaction will leave them, and reads each of them once."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import GuardFailed
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import cache, changes, removals
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.changes import Changes, Operation
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.query import (
    all_rows,
    having,
    including,
    with_set,
)
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.view import Row, View
from ansible_collections.northbound.ovn.tests.support.ovsdb import WHOLE_TEST, Ovsdb

SWITCH, PORT, ROUTER, ROUTER_PORT = "Logical_Switch", "Logical_Switch_Port", "Logical_Router", "Logical_Router_Port"
COLUMNS = {
    SWITCH: ("name", "ports", "acls", "other_config"),
    PORT: ("name", "type", "addresses", "options", "enabled"),
    "Port_Group": ("name", "ports", "acls"),
    "ACL": ("name", "match"),
    ROUTER: ("name", "ports"),
    ROUTER_PORT: ("name", "gateway_chassis"),
    "Gateway_Chassis": ("name", "priority"),
}
QUERIES = (
    *map(all_rows, COLUMNS),
    having(SWITCH, "acls"),
    having(SWITCH, "other_config"),
    having(PORT, "type"),
    having(ROUTER_PORT, "gateway_chassis"),
    including(SWITCH, "other_config", ["10.0.0.0/24", "10.1.0.0/24"], key="subnet"),
    including(PORT, "name", ["web-1", "web-3", "renamed"]),
    including(PORT, "addresses", ["unknown"]),
    including(PORT, "enabled", [False]),
    with_set(PORT, "addresses", [[], ["unknown"]]),
)


class CountingClient(Client):
    """A client that keeps the transactions that it sends."""

    def __init__(self, server: Ovsdb) -> None:
        super().__init__(server.database, server.remotes, timeout=WHOLE_TEST)
        self.sent: list[list[Operation]] = []

    def transact(self, operations: list[Operation]) -> list[dict[str, Any]]:
        self.sent.append(operations)
        return super().transact(operations)


def insert(table: str, name: str, **row: Any) -> Operation:
    return {"op": "insert", "table": table, "uuid-name": name.replace("-", "_"), "row": {"name": name, **row}}


def new(*names: str) -> list[Any]:
    return ["set", [["named-uuid", name.replace("-", "_")] for name in names]]


class Network:
    """Two switches, a port group and a router, and operations on their rows by name."""

    def __init__(self, server: Ovsdb, client: CountingClient) -> None:
        self.client = client
        acl = {"direction": "to-lport", "priority": 1, "match": "ip", "action": "drop"}
        inserts = [
            insert(PORT, "web-1", addresses="unknown"),
            insert(PORT, "web-2", addresses=["set", ["unknown", "02:00:00:00:00:02"]]),
            insert(PORT, "db-1", type="localport"),
            insert("ACL", "single", **acl),
            insert("ACL", "shared", **acl),
            insert(
                SWITCH,
                "web",
                ports=new("web-1", "web-2"),
                acls=new("single", "shared"),
                other_config=["map", [["subnet", "10.0.0.0/24"], ["mcast_snoop", "true"]]],
            ),
            insert(SWITCH, "db", ports=new("db-1")),
            insert("Port_Group", "group", ports=new("web-1", "db-1"), acls=new("shared")),
            insert("Gateway_Chassis", "gateway", priority=7),
            insert(ROUTER_PORT, "uplink", networks="192.0.2.1/24", gateway_chassis=new("gateway")),
            insert(ROUTER, "edge", ports=new("uplink")),
        ]
        names = [operation["row"]["name"] for operation in inserts]
        self.uuids = {name: result["uuid"][1] for name, result in zip(names, server.transact(*inserts), strict=False)}
        self._tables = {name: operation["table"] for name, operation in zip(names, inserts, strict=True)}

    def stored(self, *names: str) -> list[Any]:
        return ["set", [["uuid", self.uuids[name]] for name in names]]

    def update(self, name: str, /, **row: Any) -> Operation:
        return {**self.delete(name), "op": "update", "row": row}

    def mutate(self, name: str, *mutations: list[Any]) -> Operation:
        return {**self.delete(name), "op": "mutate", "mutations": list(mutations)}

    def delete(self, name: str) -> Operation:
        return {"op": "delete", "table": self._tables[name], "where": [["_uuid", "==", ["uuid", self.uuids[name]]]]}

    def view(self, operations: list[Operation], columns: cache.Columns | None = None) -> View:
        return View(self.client, COLUMNS if columns is None else columns, Changes(self.client.schema, operations))


@pytest.fixture
def network(nb: Ovsdb) -> Iterator[Network]:
    with closing(CountingClient(nb)) as client:
        yield Network(nb, client)


def plans(network: Network) -> dict[str, list[Operation]]:
    stored, update, mutate, delete = network.stored, network.update, network.mutate, network.delete
    return {
        "new port": [insert(PORT, "web-3"), mutate("web", ["ports", "insert", new("web-3")])],
        "new switch": [insert(PORT, "web-3", enabled=False), insert(SWITCH, "app", ports=new("web-3"))],
        "values": [update("web-1", name="renamed", enabled=False, addresses="dynamic"), update("db-1", type="")],
        "keys": [
            mutate("web", ["other_config", "delete", ["set", ["subnet"]]]),
            mutate("web", ["other_config", "insert", ["map", [["mcast_snoop", "false"], ["vlan-passthru", "true"]]]]),
            mutate("db", ["other_config", "insert", ["map", [["subnet", "10.1.0.0/24"]]]]),
        ],
        "pairs": [mutate("web", ["other_config", "delete", ["map", [["subnet", "other"], ["mcast_snoop", "true"]]]])],
        "unreferenced port": [mutate("web", ["ports", "delete", stored("web-1")])],
        "moved port": [
            mutate("web", ["ports", "delete", stored("web-1")]),
            mutate("db", ["ports", "insert", stored("web-1")]),
        ],
        "replaced set": [update("web", ports=stored("web-2"), acls=stored())],
        "one of two references": [mutate("web", ["acls", "delete", stored("single", "shared")])],
        "both references": [mutate("web", ["acls", "delete", stored("shared")]), delete("group")],
        "deleted switch": [delete("web")],
        "children of children": [delete("edge")],
        "unreferenced router port": [mutate("edge", ["ports", "delete", stored("uplink")])],
    }


PLANS = (
    "new port",
    "new switch",
    "values",
    "keys",
    "pairs",
    "unreferenced port",
    "moved port",
    "replaced set",
    "one of two references",
    "both references",
    "deleted switch",
    "children of children",
    "unreferenced router port",
)


def content(view: View) -> list[dict[str, dict[str, Any]]]:
    """Return the rows that each query finds, by name and with names in place of references."""
    return [{row.name: described(row) for row in view.search(query)[0]} for query in reversed(QUERIES)]


def described(row: Row) -> dict[str, Any]:
    values = {column: getattr(row, column) for column in COLUMNS[row.table]}
    for column, value in values.items():
        if isinstance(value, list):
            values[column] = sorted(getattr(element, "name", element) for element in value)
    return values


@pytest.mark.parametrize("plan", PLANS)
@pytest.mark.slow
def test_view_equals_the_database_after_the_commit(
    network: Network, plan: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    operations = plans(network)[plan]
    before = content(network.view([]))
    view = network.view(operations)
    predicted = content(view)
    assert content(view.before()) == before
    assert content(network.view(operations, {})) == predicted, "with columns that are read when they are used"
    with monkeypatch.context() as patch:
        for module, limit in ((cache, "MANY"), (cache, "MANY_UUIDS"), (removals, "MANY")):
            patch.setattr(module, limit, 0)
        assert content(network.view(operations)) == predicted, "with scans of whole tables"
        assert content(network.view(operations, {})) == predicted
    assert content(network.view([])) == before, "a view writes nothing"

    network.client.transact(operations)
    assert predicted == content(network.view([]))
    assert predicted != before


def test_references_in_both_directions(network: Network) -> None:
    view = network.view(plans(network)["new port"])
    (port,) = view.find(PORT, "name", ["web-3"])
    (switch,) = port.referrers(SWITCH, "ports")
    assert switch.name == "web"
    assert port in switch.ports
    assert port.uuid in switch["ports"]
    assert port.dhcpv4_options is None
    assert view.values(PORT, [port.uuid]) == {port.uuid: {"name": "web-3"}}
    assert view.values(SWITCH, [switch.uuid])[switch.uuid]["ports"] == switch["ports"]


def test_rows_that_check_mode_only_expects(network: Network) -> None:
    network.uuids["db"] = network.uuids["db-1"] = "00000000-0000-4000-8000-000000000001"
    view = network.view(
        [
            insert(PORT, "db-2"),
            network.mutate("db", ["ports", "insert", new("db-2")]),
            insert("Port_Group", "later", ports=network.stored("db-1")),
        ]
    )
    (port,) = view.find(PORT, "name", ["db-2"])
    assert port.referrers(SWITCH, "ports") == []
    assert view.find("Port_Group", "name", ["later"])[0].ports == []


def test_tables_and_columns_of_other_releases(network: Network) -> None:
    view = network.view([], {SWITCH: ("name", "later"), "Later": ("name",)})
    assert view.all("Later") == view.having(SWITCH, "later") == view.find(SWITCH, "later", ["value"]) == []
    assert view.all(SWITCH)[0].later == ()


def test_number_of_transactions(network: Network) -> None:
    sent = network.client.sent
    view = network.view(plans(network)["keys"])
    switches, _ports = view.search(having(SWITCH, "other_config"), having(PORT, "type"))
    assert len(sent) == 1, "for all queries, and the changed rows"
    view.follow(switches, "ports")
    assert len(sent) == 2
    assert [len(switch.ports) for switch in sorted(switches, key=lambda switch: switch["name"])] == [1, 2]
    assert [switch.name for switch in view.before().having(SWITCH, "other_config")] == ["web"]
    assert len(sent) == 2, "these rows were known"
    assert [port.port_security for port in view.follow(switches, "ports")] == [[], [], []]
    assert len(sent) == 3, "one for a column that the view does not name"
    assert {operation["op"] for operations in sent for operation in operations} == {"select"}


@pytest.mark.parametrize("plan", ["new port", "unreferenced port"])
def test_ports_of_a_changed_switch_are_not_read(network: Network, plan: str) -> None:
    view = network.view(plans(network)[plan], {SWITCH: ("name",), PORT: ("name",)})
    assert len(view.all(SWITCH)) == 2
    names = [port.name for port in view.find(PORT, "name", ["web-1", "web-3"])]
    assert names == {"new port": ["web-1", "web-3"], "unreferenced port": []}[plan]
    assert not any("ports" in select["columns"] for selects in network.client.sent for select in selects)


def test_each_mutation_of_a_row_is_applied_once(network: Network, monkeypatch: pytest.MonkeyPatch) -> None:
    """`prune` has an operation for each port that it takes out of a switch, so the time must not be quadratic."""
    applied = []
    mutated = changes._mutated
    monkeypatch.setattr(changes, "_mutated", lambda *arguments: applied.append(arguments) or mutated(*arguments))
    operations = [network.mutate("web", ["other_config", "insert", ["map", [[key, "1"]]]]) for key in "abcde"]
    uuid = network.uuids["web"]
    assert set("abcde") <= set(network.view(operations).values(SWITCH, [uuid])[uuid]["other_config"])
    assert len(applied) == len(operations)


def test_guards(network: Network) -> None:
    guards: list[Operation] = []
    View(network.client, COLUMNS, guards=guards).find(PORT, "addresses", ["unknown"])
    network.client.transact([*guards, network.update("db-1", addresses="unknown")])
    with pytest.raises(GuardFailed):
        network.client.transact(guards)


def test_southbound(sb: Ovsdb) -> None:
    sb.ctl("chassis-add", "one", "geneve", "192.0.2.1")
    with closing(CountingClient(sb)) as client:
        view = View(client, {"Chassis": ("name", "encaps"), "Encap": ("ip",)})
        (chassis,) = view.find("Chassis", "name", ["one"])
        assert [encap.ip for encap in chassis.encaps] == ["192.0.2.1"]
        assert len(client.sent) == 2
        assert chassis.encaps[0].referrers("Chassis", "encaps") == [chassis]
