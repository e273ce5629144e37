# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the Northbound rows from which ovn-northd created the logical flows that a packet met.

`external_ids:stage-hint` of a logical flow has the first 8 digits of the uuid of its Northbound row. A server cannot
search for a part of a uuid. So the flows are selected by their match, and only the uuids are read of the tables from
which a flow can come.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.lexer import strings_in
from ..._ovn.network.titles import RowTitles
from ..._ovn.southbound.read import native_rows, of_uuid
from ..._ovn.tables.named import label_of
from .parse import FlowKey, Step
from .shared_flows import OwnRules

Row = dict[str, Any]
FLOWS = Select("Logical_Flow", (), ("_uuid", "external_ids"))

# The Northbound tables from which the flows of a logical flow table are created, by a part of its name. The first match
# counts.
_TABLES: tuple[tuple[str, tuple[str, ...]], ...] = (
    ("acl", ("ACL", "DHCP_Options")),
    ("qos", ("QoS",)),
    ("dhcp", ("DHCP_Options", "DHCP_Relay")),
    ("ip_routing", ("Logical_Router_Static_Route",)),
    ("lr_in_policy", ("Logical_Router_Policy",)),
    ("_lb", ("Load_Balancer",)),
    ("pre_stateful", ("Load_Balancer",)),
    ("nat", ("NAT", "Load_Balancer")),
    ("defrag", ("Load_Balancer",)),
    ("gw_redirect", ("NAT", "Load_Balancer")),
    ("lr_in_ip_input", ("NAT", "Load_Balancer")),
    ("arp_resolve", ("NAT",)),
    ("egr_loop", ("NAT",)),
)
_PORTS = ("Logical_Switch_Port", "Logical_Router_Port")
_OWNERS = {
    "ACL": (("Logical_Switch", "acls"), ("Port_Group", "acls")),
    "QoS": (("Logical_Switch", "qos_rules"),),
    "Logical_Router_Static_Route": (("Logical_Router", "static_routes"),),
    "Logical_Router_Policy": (("Logical_Router", "policies"),),
    "NAT": (("Logical_Router", "nat"),),
}


def hints(southbound: Client, steps: list[Step]) -> dict[str, str]:
    """Return the first 8 digits of the uuid of the Northbound row of each flow, by the flow as the steps name it."""
    flows = {step.flow: step for step in steps if step.flow}
    if not flows:
        return {}
    by_flow = {}
    for rows in native_rows(southbound, *map(_select_flow, flows.values())):
        for row in rows:
            hint = row["external_ids"].get("stage-hint")
            if hint and row["_uuid"][:8] in flows:
                by_flow[row["_uuid"][:8]] = hint
    return by_flow


def _select_flow(step: Step) -> Select:
    conditions = (
        ("pipeline", "==", step.pipeline),
        ("table_id", "==", step.table),
        ("priority", "==", step.priority),
        ("match", "==", step.match),
    )
    return FLOWS._replace(where=conditions)


def rows_of(northbound: Client, steps: list[Step], of_flow: dict[str, str]) -> dict[FlowKey, Row]:
    """Return the Northbound rows by their flows, each with its table, uuid, name and parent."""
    wanted: dict[str, set[str]] = {}
    ports: dict[str, set[str]] = {}
    for step in steps:
        hint = of_flow.get(step.flow or "")
        if hint is None:
            continue
        for table in _tables_of(step.stage):
            wanted.setdefault(table, set()).add(hint)
        ports.setdefault(hint, set()).update(_ports_of(step))
    uuids = {**_by_prefix(northbound, wanted), **_by_name(northbound, ports)}
    own_rules = OwnRules(northbound)
    met = {}
    for step in steps:
        hint = of_flow.get(step.flow or "")
        row = own_rules.of(step, uuids.get(hint)) if hint else None
        if row:
            met[step.key] = row
    rows = read_rows(northbound, set(met.values()))
    return {flow: rows[row] for flow, row in met.items() if row in rows}


def title_of(row: Row) -> str:
    """Return a row of `rows_of` for people: its table, its name, and that of its parent, or else the user's rule."""
    if "title" in row:
        return str(row["title"])
    title = f"{row['table']} {row['name']}"
    return f"{title} of {row['of']['name']}" if row["of"] else title


def rows_met(steps: Iterable[Step], rows: dict[FlowKey, Row]) -> list[Row]:
    """Return the rows of `rows_of` that the packet itself meets in some steps, each once."""
    by_uuid = {}
    for step in steps:
        row = rows.get(step.key)
        if row and not step.generated:
            by_uuid[row["uuid"]] = row
    return list(by_uuid.values())


def _tables_of(stage: str) -> tuple[str, ...]:
    """Return the Northbound tables from which the flows of a logical flow table can come."""
    for piece, tables in _TABLES:
        if piece in stage:
            return tables
    return ()


def _ports_of(step: Step) -> set[str]:
    """Return the names of the ports that a step mentions."""
    names: set[str] = set()
    for text in (step.match, *step.actions):
        names.update(strings_in(text))
    return names | {name for name in (step.inport, step.outport) if name}


def _by_prefix(northbound: Client, wanted: dict[str, set[str]]) -> dict[str, tuple[str, str]]:
    selects = [Select(table, (), ("_uuid",)) for table in wanted if northbound.schema.has(table)]
    by_hint = {}
    for select, rows in zip(selects, northbound.select(*selects)):
        for row in rows:
            uuid = row["_uuid"][1]
            if uuid[:8] in wanted[select.table]:
                by_hint[uuid[:8]] = (select.table, uuid)
    return by_hint


def _by_name(northbound: Client, ports: dict[str, set[str]]) -> dict[str, tuple[str, str]]:
    names = sorted(set().union(*ports.values())) if ports else []
    selects = [Select(table, (("name", "==", name),), ("_uuid",)) for name in names for table in _PORTS]
    by_hint = {}
    for select, rows in zip(selects, northbound.select(*selects)):
        for row in rows:
            uuid = row["_uuid"][1]
            if uuid[:8] in ports:
                by_hint[uuid[:8]] = (select.table, uuid)
    return by_hint


def read_rows(northbound: Client, keys: Iterable[tuple[str, str]]) -> dict[tuple[str, str], Row]:
    """Return complete rows and the names of their parents, read in one transaction."""
    schema = northbound.schema
    ordered = sorted(keys)
    if not ordered:
        return {}
    row_selects = []
    parent_selects = []
    children = []  # for each of `parent_selects`
    for table, uuid in ordered:
        row_selects.append(of_uuid(Select(table, (), ("_uuid", *schema.columns(table))), uuid))
        for parent_table, column in _OWNERS.get(table, ()):
            parent_selects.append(Select(parent_table, ((column, "includes", ["uuid", uuid]),), ("_uuid", "name")))
            children.append((table, uuid))
    results = native_rows(northbound, *row_selects, *parent_selects)

    rows: dict[tuple[str, str], Row] = {}
    for (table, uuid), result in zip(ordered, results):
        if result:
            columns = {name: value for name, value in result[0].items() if name != "_uuid"}
            name = label_of(table, columns)
            rows[table, uuid] = {"table": table, "uuid": uuid, "name": name, "of": None, "row": columns}
    for child, select, parents in zip(children, parent_selects, results[len(ordered) :]):
        if parents and child in rows:
            rows[child]["of"] = {"table": select.table, "name": parents[-1]["name"]}
    _add_titles(RowTitles(northbound), rows.values())
    return rows


def _add_titles(titles: RowTitles, rows: Iterable[Row]) -> None:
    for row in rows:
        title = None
        if row["table"] == "ACL" and row["of"]:
            title = titles.of_acl(row["row"], row["of"]["name"])
        elif row["table"] == "Logical_Router_Policy":
            title = titles.of_policy(row["row"])
        if title:
            row["title"] = title
