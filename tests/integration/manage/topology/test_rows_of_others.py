# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that other programs wrote: an export applies without changes where it was read, and creates the same logical
flows elsewhere.
"""

from __future__ import annotations

import contextlib
import re
import shlex
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.apply import apply_topology
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.export.document import export
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.options import Ownership
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.planner.prune import kinds
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.task import Matches
from ansible_collections.northbound.ovn.tests.support.generators.rows import RowFactory, Type, type_of, values
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from ansible_collections.northbound.ovn.tests.support.stored_rows import restore
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

# Rows that Neutron and Incus have written, or command lines of ovn-nbctl, where an indented line continues the one
# before.
NETWORKS = sorted((ROOT / "tests/support/northbounds").iterdir())


@pytest.fixture(params=suites(), name="sites")
def _sites(request: pytest.FixtureRequest, directory: Path) -> Iterator[tuple[Site, Site]]:
    places = directory / "a", directory / "b"
    for place in places:
        place.mkdir()
    sites = Site(places[0], request.param), Site(places[1], request.param)
    yield sites
    for site in sites:
        site.stop()


def flows(site: Site) -> list[str]:
    """Return the logical flows without uuids, and the VLAN tags.

    Flows for the same packets are equal: `10.0.0.1` is `10.0.0.1/32` and `{10.0.0.1}`.
    """
    site.settle()
    datapaths = {row["_uuid"][1]: dict(row["external_ids"][1])["name"] for row in site.sb.rows("Datapath_Binding")}
    groups = {row["_uuid"][1]: row["datapaths"] for row in site.sb.rows("Logical_DP_Group")}
    found = []
    for row in site.sb.rows("Logical_Flow"):
        where = (
            row["logical_datapath"] if row["logical_datapath"] != ["set", []] else groups[row["logical_dp_group"][1]]
        )
        names = sorted(datapaths[uuid[1]] for uuid in ([where] if where[0] == "uuid" else where[1]))
        found.append(f"{names} {row['pipeline']} {row['table_id']} {row['priority']} {row['match']} {row['actions']}")
    found += [f"{row['logical_port']} {row['tag']}" for row in site.sb.rows("Port_Binding")]
    # the first three are tunnel keys
    return sorted(re.sub(r"0x[0-9a-f]+|ecmp_reply_port = \d+|_rtr_lb_\d+_|/32|[{}]", "", line) for line in found)


@pytest.mark.slow
@pytest.mark.parametrize("network", NETWORKS, ids=lambda path: path.stem)
def test_export(sites: tuple[Site, Site], network: Path) -> None:
    first, second = sites
    if network.suffix == ".json":
        restore(first.nb, network)
    else:
        for command in network.read_text().replace("\n  ", " ").splitlines():
            if not command.startswith("#"):
                first.nb.ctl(*shlex.split(command))
    first.settle()  # ovn-northd writes to the Northbound, too
    exported = run_module("topology_info", {"remotes": first.nb.remotes}, warnings=True)
    assert bool(exported.get("warnings")) == (network.stem == "unreadable"), exported.get("warnings")
    document = exported["document"]
    assert run_module("address_conflict_info", {"remotes": first.nb.remotes})["conflicts"] == []
    stamp = first.nb.stamp()
    same = run_module("topology", {"remotes": first.nb.remotes, "document": document}, warnings=True)
    assert not same["changed"], same["diff"]
    assert first.nb.stamp() == stamp
    if network.stem == "unreadable":  # such values are only accepted where they exist
        run_module(
            "topology", {"remotes": second.nb.remotes, "document": document}, fails="invalid_value", warnings=True
        )
        return
    run_module("topology", {"remotes": second.nb.remotes, "document": document}, warnings=True)
    assert flows(second) == flows(first)


@pytest.mark.slow
def test_rows_of_neutron_and_incus_can_be_edited_and_adopted(sites: tuple[Site, Site]) -> None:
    nb = sites[0].nb
    restore(nb, ROOT / "tests/support/northbounds/neutron-and-incus.json")
    modules = {
        "ACL": "acl",
        "DHCP_Options": "dhcp_options",
        "Load_Balancer": "load_balancer",
        "Logical_Router_Static_Route": "logical_router_static_route",
        "Logical_Switch_Port": "logical_switch_port",
        "NAT": "nat",
        "Port_Group": "port_group",
    }
    for table, module in modules.items():
        assert nb.rows(table), table
        for row in nb.rows(table):
            task = {"remotes": nb.remotes, "uuid": row["_uuid"][1], "external_ids": {"ticket": "7"}}
            assert run_module(module, task, warnings=True)["changed"]

    document = run_module("topology_info", {"remotes": nb.remotes}, warnings=True)["document"]
    task = {"remotes": nb.remotes, "document": document, "owner": "site", "adopt": True}
    assert run_module("topology", task, warnings=True)["changed"]
    assert not run_module("topology", task, warnings=True)["changed"]


TEXTS = st.sampled_from(
    [
        "",
        "10.0.0.1",
        "10.0.0.1/24",
        "2001:DB8::1",
        "02:00:00:00:00:0A",
        "a b",
        "{1, 2",
        "web",
        "ip4",
        "^x",
        "true",
        "0x5",
        "-1",
    ]
)


@pytest.mark.nightly
@pytest.mark.generated
def test_any_rows(bench: Bench) -> None:
    """Rows with any values that the server accepts: their export changes nothing, and nothing in it is refused."""
    client = bench.db.client()
    tables = sorted({kind.entity.table for kind in kinds()} & set(bench.db.schema["tables"]))

    def cases(data: st.DataObject) -> None:
        bench.db.wipe()
        factory = RowFactory(bench.db)
        for table in data.draw(st.lists(st.sampled_from(tables), min_size=1, max_size=4, unique=True)):
            uuid = bench.db.row(table)["_uuid"][1] if table == "NB_Global" else factory.create_row(table)
            columns = {}
            for name in client.schema.columns(table):
                type_ = type_of(bench.db, table, name)
                if type_.target is None and data.draw(st.booleans()):
                    columns[name] = data.draw(_texts(type_) | values(type_, []))
            row = {
                name: client.schema.column(table, name).to_wire(_native(type_of(bench.db, table, name), value))
                for name, value in columns.items()
            }
            with contextlib.suppress(RuntimeError):  # a duplicate of a unique value
                bench.db.transact(
                    {"op": "update", "table": table, "where": [["_uuid", "==", ["uuid", uuid]]], "row": row}
                )
        problems = Problems(Matches())
        found = nodes(export(client), problems)
        problems.raise_if_any()
        assert apply_topology(client, found, Ownership(), check=True).changes == []

    settings(max_examples=max(200, settings.default.max_examples), database=None, phases=[Phase.generate])(
        given(data=st.data())(cases)
    )()


def _texts(type_: Type) -> st.SearchStrategy[Any]:
    """Generate texts that look like values of OVN."""
    if "enum" in type_.key or type_.key["type"] != "string":
        return values(type_, [])
    if type_.is_map:
        return st.dictionaries(TEXTS, TEXTS, max_size=3) if type_.value == {"type": "string"} else values(type_, [])
    return st.lists(TEXTS, min_size=type_.least, max_size=min(type_.most, 3), unique=True) if type_.is_set else TEXTS


def _native(type_: Type, value: Any) -> Any:
    if type_.is_map:
        return {int(key) if type_.key["type"] == "integer" else key: item for key, item in value.items()}
    return sorted(value) if type_.is_set else value


def test_values_that_ovn_does_not_read(bench: Bench) -> None:
    """They remain where a document has exactly the same text, with a warning, and are replaced by the form that OVN
    reads.
    """
    bench.db.ctl("create", "Load_Balancer", "name=www", 'vips:"10.9.0.4:80"="10.1.0.11:80, 10.1.0.12:80"')
    document = run_module("topology_info", {"remotes": bench.db.remotes})["document"]
    result = run_module("topology", {"remotes": bench.db.remotes, "document": document}, warnings=True)
    assert not result["changed"]
    assert 'OVN does not read "10.9.0.4:80: 10.1.0.11:80, 10.1.0.12:80"' in str(result["warnings"])
    document["load_balancers"][0]["vips"] = {"10.9.0.4:80": "10.1.0.11:80,10.1.0.12:80"}
    assert run_module("topology", {"remotes": bench.db.remotes, "document": document})["changed"]
