# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that have no effect, or a wrong one. OVN reports them only in the log of ovn-northd, or nowhere.

The databases show them: for an ignored row, ovn-northd creates no logical flows, and an address that it could not
assign is missing.
"""

from __future__ import annotations

import time
from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import closing, suppress
from ipaddress import ip_address, ip_interface
from typing import Any, NamedTuple, Optional

from ..._base.errors import OvsdbError
from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.commit import Done
from ..._ovn.southbound.learned_routes import cannot_learn
from ..._ovn.southbound.read import GLOBAL, Row, native_rows, rows_of, where, with_external_id
from ..._ovn.southbound.wait import PAUSE, incremented, synchronise, wait_for
from ..._ovn.tables.named import label_of
from .duplicate_claims import CLAIMING, taken_keys, taken_tunnel_keys
from .missing_chassis import REFERRING, missing_chassis
from .offline_backends import wait_for_backends

PORTS, ROUTER_PORTS = "Logical_Switch_Port", "Logical_Router_Port"
LOG = "the log of ovn-northd"
SHOWN = 20
FLOWS = Select("Logical_Flow", (), ("_uuid", "external_ids"))  # a reply has equal rows only once
ROUTERS = Select("Logical_Router", (), ("_uuid", "ports", "static_routes", "policies"))


class Flows(NamedTuple):
    """Where the rows of a table appear in the Southbound.

    :param stages: the stages that contain the logical flows of a row.
    :param reason: why a row can have no flows.
    :param hops: the stage with one logical flow for each of several next hops.
    """

    stages: frozenset[str]
    reason: str
    hops: str = ""


_NEXT_HOP = "no port of the router has a network that contains the next hop"
TABLES = {
    "Logical_Router_Static_Route": Flows(
        frozenset({"lr_in_ip_routing", "lr_in_ip_routing_ecmp"}), f"{_NEXT_HOP}, or the router is disabled"
    ),
    "Logical_Router_Policy": Flows(
        frozenset({"lr_in_policy"}),
        f"{_NEXT_HOP}, the chain that the policy jumps to has no policies, or the router is disabled",
        "lr_in_policy_ecmp",
    ),
    "NAT": Flows(
        frozenset({"lr_in_unsnat", "lr_in_dnat", "lr_out_snat"}),
        (
            "the router needs options:chassis or a port with a gateway chassis; if several ports have one, "
            "gateway_port must select one of them"
        ),
    ),
}


def wait_for_effect(
    client: Client,
    done: Done[Any],
    level: str,
    southbound: Optional[Callable[[], Client]],
    rows: Mapping[str, Collection[str]],
    known: list[str],
) -> list[str]:
    """Wait until OVN has applied the written rows, and add warnings for those without the intended effect to the
    `known` ones.

    :param level: `none`, `sb` or `hv`; with `none`, or if nothing was written, this returns at once.
    :param rows: the uuids of the written rows by table.
    :return: all warnings; only the known ones if the Southbound is unreachable.
    """
    if level == "none" or not done.changed or not southbound:
        return known
    try:
        if done.results is None:  # the reply was lost
            target = synchronise(client, level, southbound)
        else:
            target = incremented(client, done.results)
            wait_for(client, level, target, southbound)
    except OvsdbError as e:
        e.warnings = known  # they can contain the reason
        raise
    warnings = [*known, *_without_effect(client, southbound, target, rows, known)]
    if level == "hv":
        warnings += wait_for_backends(client, southbound, rows.get("Load_Balancer", ()))
    return warnings


def _without_effect(
    client: Client, southbound: Callable[[], Client], target: int, rows: Mapping[str, Collection[str]], known: list[str]
) -> list[str]:
    found: list[str] = []
    rows = _with_dependents(client, rows)
    if any(rows.get(table) for table in (*TABLES, PORTS, ROUTER_PORTS, *REFERRING, *CLAIMING)):
        with suppress(OvsdbError), closing(southbound()) as sb:
            while native_rows(sb, GLOBAL)[0][0]["nb_cfg"] < target and time.monotonic() < sb.deadline:
                time.sleep(PAUSE)  # this member of the cluster is behind the one that ovn-northd writes to
            for table in TABLES:
                found += _without_flows(client, sb, table, rows.get(table, ()), known)
            found += _unassigned(client, southbound, rows.get(PORTS, ()))
            found += _without_binding(client, sb, rows)
            found += [
                *missing_chassis(client, sb, rows),
                *taken_tunnel_keys(client, rows),
                *taken_keys(client, rows),
                *cannot_learn(client, sb, rows),
            ]
    found.sort()
    more = len(found) - SHOWN
    return [*found[:SHOWN], f"{more} more rows do not have the intended effect"] if more > 0 else found


def _with_dependents(northbound: Client, rows: Mapping[str, Collection[str]]) -> dict[str, set[str]]:
    """Add the ports of changed routers, and the routes and policies that depend on the networks of changed ports."""
    found = {table: set(uuids) for table, uuids in rows.items()}
    ports, routers = found.get("Logical_Router_Port", set()), found.get("Logical_Router", set())
    for router in native_rows(northbound, ROUTERS)[0] if ports or routers else ():
        if router["_uuid"] in routers or not ports.isdisjoint(router["ports"]):
            found.setdefault("Logical_Router_Static_Route", set()).update(router["static_routes"])
            found.setdefault("Logical_Router_Policy", set()).update(router["policies"])
        if router["_uuid"] in routers:
            found.setdefault(ROUTER_PORTS, set()).update(router["ports"])
    return found


def _rows(northbound: Client, table: str, uuids: Collection[str]) -> list[Row]:
    """Read those of the rows that still exist in the Northbound."""
    return rows_of(northbound, Select(table, (), tuple(northbound.schema.columns(table))), uuids)


def _without_flows(
    northbound: Client, southbound: Client, table: str, uuids: Collection[str], known: list[str]
) -> Iterator[str]:
    if not uuids:
        return
    expected = TABLES[table]
    stages = expected.stages | {expected.hops}
    keys = (
        [("stage-hint", uuid[:8]) for uuid in uuids]
        if len(uuids) <= MANY
        else [("stage-name", stage) for stage in stages if stage]
    )
    selects = [with_external_id(FLOWS, *key) for key in keys]
    flows = [row["external_ids"] for some in native_rows(southbound, *selects) for row in some]
    hints = {flow.get("stage-hint") for flow in flows if flow["stage-name"] in expected.stages}
    hops = Counter(flow.get("stage-hint") for flow in flows if flow["stage-name"] == expected.hops)
    for row in _rows(northbound, table, {uuid for uuid in uuids if uuid[:8] not in hints or hops[uuid[:8]]}):
        hint, given = row["_uuid"][:8], len(row.get("nexthops", ()))
        if (row.get("bfd") or row.get("bfd_sessions")) and _has_path(northbound, table, row):
            continue  # the flows depend on the state of the session
        if any(
            text.startswith("router ") and f" {hop} (next hop of " in text
            for text in known
            for hop in row.get("nexthops") or [row.get("nexthop")]
        ):
            continue  # the check of addresses has named it
        if _always_has_flows(northbound, table, row):
            continue  # routers share equal flows, whose hint names only one of the rows
        if hint not in hints:
            yield (
                f"{table} {label_of(table, row)} has no effect, since ovn-northd creates no logical flows for it: "
                f"{expected.reason}"
            )
        elif hops[hint] and hops[hint] < given:
            yield f"{table} {label_of(table, row)} uses only {hops[hint]} of its {given} next hops: {_NEXT_HOP}s"


def _router_of(northbound: Client, table: str, row: Row) -> Row:
    """Return the router of a route or policy."""
    column = "policies" if table == "Logical_Router_Policy" else "static_routes"
    (routers,) = native_rows(
        northbound, Select("Logical_Router", ((column, "includes", ["uuid", row["_uuid"]]),), ("ports", "enabled"))
    )
    return routers[0]


def _always_has_flows(northbound: Client, table: str, row: Row) -> bool:
    """Whether a route or policy has flows whatever the ports of its router are: it needs no next hop, and the router is
    enabled.
    """
    if row.get("action") not in ("allow", "drop") and row.get("nexthop") != "discard":
        return False
    return _router_of(northbound, table, row)["enabled"] is not False


def _has_path(northbound: Client, table: str, row: Row) -> bool:
    """Whether a port of the router has a network that contains a next hop of a route or policy."""
    router = _router_of(northbound, table, row)
    networks = [
        ip_interface(network).network
        for port in _rows(northbound, ROUTER_PORTS, router["ports"])
        for network in port["networks"]
    ]
    hops = [ip_address(hop) for hop in row.get("nexthops") or [row["nexthop"]]]
    return bool(row.get("output_port")) or any(
        hop.is_link_local or hop in network for hop in hops for network in networks
    )


def _without_binding(northbound: Client, southbound: Client, rows: Mapping[str, Collection[str]]) -> Iterator[str]:
    """Find ports that ovn-northd ignores, gateways of router ports, and ports that claim the tunnel key of another
    one.
    """
    expected: dict[str, str] = {}
    keys: dict[str, str] = {}
    for table in (PORTS, ROUTER_PORTS):
        for row in _rows(northbound, table, rows.get(table, ())) if rows.get(table) else ():
            expected[row["name"]] = (
                f"{table} {row['name']} has no effect, since ovn-northd creates no port binding for it: "
                f"check its values, and {LOG}"
            )
            if row.get("gateway_chassis") or (table == ROUTER_PORTS and row["ha_chassis_group"]):
                text = (
                    "its gateway chassis have no effect, since options:chassis already binds the whole router to one "
                    "chassis; remove one of them"
                )
                expected[f"cr-{row['name']}"] = f"{table} {row['name']}: {text}"
            keys[row["name"]] = row["options"].get("requested-tnl-key", "")
    names = Select("Port_Binding", (), ("logical_port", "datapath", "tunnel_key"))
    few = len(expected) <= MANY
    existing = {
        row["logical_port"]: row
        for some in native_rows(
            southbound, *([where(names, "logical_port", name) for name in expected] if few else [names])
        )
        for row in some
    }
    for name, text in expected.items():
        if name not in existing:
            yield text
        elif keys.get(name) and _shares_key(southbound, existing[name], keys[name], few):
            yield (
                f"{name}: options: requested-tnl-key: {keys[name]} is also the key of another port there, "
                "so OVN uses another one for either of them"
            )


def _shares_key(southbound: Client, binding: Row, key: str, search: bool) -> bool:
    """Whether another port of the switch or router has the key that a port requests.

    OVN gives it to either, so with `search`, look at both.
    """
    rivals = Select(
        "Port_Binding", (("options", "includes", ["map", [["requested-tnl-key", key]]]),), ("datapath", "tunnel_key")
    )
    rows = [binding, *(native_rows(southbound, rivals)[0] if search else ())]
    return any(row["datapath"] == binding["datapath"] and str(row["tunnel_key"]) != key for row in rows)


def _unassigned(northbound: Client, southbound: Callable[[], Client], uuids: Collection[str]) -> Iterator[str]:
    """Explain why OVN has assigned no IP address to ports."""
    ports = _without_choice(northbound, uuids)
    forgotten = [port["_uuid"] for port in ports if port["dynamic_addresses"] is None]
    if forgotten:
        # OVN 26.03.1 chooses no address for a port that is created together with its switch. If this column changes, it
        # does, and replaces the value.
        changes = [
            {
                "op": "update",
                "table": PORTS,
                "where": [["_uuid", "==", ["uuid", uuid]]],
                "row": {"dynamic_addresses": ""},
            }
            for uuid in forgotten
        ]
        northbound.transact(changes)
        synchronise(northbound, "sb", southbound)
        ports = _without_choice(northbound, uuids)
    for port in ports:
        yield from _without_address(northbound, port)


def _without_choice(northbound: Client, uuids: Collection[str]) -> list[Row]:
    """Return the ports that request an IP address from OVN and have none."""
    ports = _rows(northbound, PORTS, uuids) if uuids else []
    # The value has a MAC address, and the IP addresses that OVN has chosen.
    return [
        port
        for port in ports
        if len((port["dynamic_addresses"] or "").split()) < 2
        and any("dynamic" in entry.split() for entry in port["addresses"])
    ]


def _without_address(northbound: Client, port: Row) -> Iterator[str]:
    switch = Select("Logical_Switch", (("ports", "includes", ["uuid", port["_uuid"]]),), ("name", "other_config"))
    for row in native_rows(northbound, switch)[0]:
        config = row["other_config"]
        if config.get("mac_only") != "true":
            reason = "has no address left in its subnet" if "subnet" in config else "has no subnet in other_config"
            yield f"{PORTS} {port['name']} has no IP address from OVN, since the switch {row['name']} {reason}"
