# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever a sequence of single-table tasks writes, `topology` can recreate from the export."""

from __future__ import annotations

from contextlib import closing, suppress
from dataclasses import replace
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.acceptance import Acceptance
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.apply import apply
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.desired import ListAction, desired
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.export.document import export
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.task import Matches
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Entity
from ansible_collections.northbound.ovn.tests.support.generators.options import identity, options
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities, inline_entities
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.referenced_rows import NAMES, build
from ansible_collections.northbound.ovn.tests.support.steps import Bench
from hypothesis import Phase, given, settings
from hypothesis import strategies as st

TABLES = [entity for entity in entities() if entity not in inline_entities() and entity.database == "OVN_Northbound"]
BY_TABLE = {entity.table: entity for entity in TABLES}
REMOVABLE = [(table, names[0]) for table, names in NAMES.items() if table in BY_TABLE]
GATE = Acceptance(None, "accept_warnings").gate


@pytest.mark.nightly
@pytest.mark.generated
@pytest.mark.parametrize("entity", TABLES, ids=lambda entity: entity.table)
def test_random_tasks(nb: Ovsdb, entity: Entity) -> None:
    if entity.table not in nb.schema["tables"]:
        return

    @settings(max_examples=max(5, settings.default.max_examples // 4), database=None, phases=[Phase.generate])
    @given(data=st.data())
    def cases(data: st.DataObject) -> None:
        build(nb)
        row = data.draw(identity(entity, nb.schema))
        with closing(nb.client()) as client:
            uuid = None
            for _number in range(5):
                task = {**row, **data.draw(options(entity, nb.schema, required=uuid is None))}
                if uuid and entity.identity and data.draw(st.booleans()):  # with uuid, a task can change the identity
                    task = {**task, **data.draw(identity(entity, nb.schema)), "uuid": uuid}
                action = data.draw(st.sampled_from(ListAction)) if entity.has_lists else ListAction.REPLACE
                with suppress(TaskError):
                    wanted = replace(desired(entity, task, matches=Matches()), list_action=action)
                    uuid = apply(client, wanted, gate=GATE).uuid
            table, name = data.draw(st.sampled_from(REMOVABLE))
            with suppress(TaskError):
                apply(client, desired(BY_TABLE[table], {"name": name}), present=False, gate=GATE)
            document = export(client)
        nb.wipe()
        run_module("topology", {"remotes": nb.remotes, "document": document}, warnings=True)

    cases()


POLICY = {"router": "edge", "priority": 10, "match": "ip4"}
REROUTE = {**POLICY, "action": "reroute", "nexthops": ["192.0.2.254"]}
ROUTE = {"router": "edge", "ip_prefix": "10.9.0.0/16", "nexthop": "192.0.2.254", "bfd": "edge-wan 192.0.2.254"}
ROUTER_PORT = {"switch": "web", "name": "up", "type": "router", "addresses": ["router"]}
AFTER_LB = {
    "switch": "web",
    "direction": "from-lport",
    "priority": 1,
    "match": "ip4",
    "action": "allow",
    "apply_after_lb": True,
}
LEASES = {"server_id": "10.2.0.1", "server_mac": "02:00:00:00:00:01", "lease_time": 60}


@pytest.mark.parametrize(
    ("module", "task", "edit", "refusal"),
    [
        ("logical_router_policy", REROUTE, {"action": "drop"}, None),
        ("logical_router_policy", {**REROUTE, "bfd_sessions": [ROUTE["bfd"]]}, {"nexthops": ["192.0.2.9"]}, "bfd"),
        ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.9"}, "bfd"),
        ("logical_router_static_route", ROUTE, {"nexthop": "192.0.2.9", "bfd": ""}, None),
        ("acl", AFTER_LB, {"direction": "to-lport", "options": {"log-related": False}}, "apply_after_lb"),
        ("logical_switch_port", ROUTER_PORT, {"type": ""}, "addresses"),
        ("dhcp_options", {"name": "app", "cidr": "10.2.0.0/24", "options": LEASES}, {"cidr": "fd00::/64"}, "options"),
    ],
)
def test_edit_leaves_no_value_that_a_new_row_could_not_have(
    bench: Bench, module: str, task: dict[str, Any], edit: dict[str, Any], refusal: str | None
) -> None:
    build(bench.db)
    if "bfd_sessions" in task and not bench.has("24.03"):
        task = REROUTE
        refusal = None
    edited = {"uuid": bench.module(module, task, warnings=True)["uuid"], **edit}
    if refusal:
        bench.refused(module, edited, refusal)
    else:
        assert bench.module(module, edited, warnings=True)["changed"]
    assert "diagnostics" not in bench.module("topology_info", {})
