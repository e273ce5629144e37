# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find written rows that have no effect, or a wrong one. OVN reports them only in the log of ovn-northd, or nowhere.

The databases show them: for an ignored row, ovn-northd creates no logical flows, and an address that it could not
assign is missing.

A flow names the row for which it was first created, even if that is gone or belongs to another router with an equal
flow. So a row that no flow names only gets a warning if the Northbound shows the reason.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import closing, suppress
from itertools import chain
from typing import Any, NamedTuple, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.ovsdb.client import MANY, Client, Select
from ..._base.ovsdb.commit import Done
from ..._base.ovsdb.view import Row as ViewRow
from ..._base.ovsdb.view import View
from ..._base.time_limit import wait_until
from ..._ovn.nat_ports import ROUTER_COLUMNS, gateway_ports, port_with_network_of
from ..._ovn.relations import bound_chassis, has_dynamic_addresses, is_gateway_port
from ..._ovn.southbound.learned_routes import cannot_learn
from ..._ovn.southbound.lost_groups import LOSS, RECOMPUTE, lost_port_groups
from ..._ovn.southbound.read import GLOBAL, Row, native_rows, rows_of, where, with_external_id
from ..._ovn.southbound.wait import PAUSE, incremented, synchronise, wait_for
from ..._ovn.tables.named import label_of
from ..._ovn.tables.releases import older
from .missing_chassis import REFERRING, missing_chassis
from .offline_backends import wait_for_backends

PORTS = "Logical_Switch_Port"
PORT_GROUPS = "Port_Group"
ROUTER_PORTS = "Logical_Router_Port"
ROUTERS = "Logical_Router"
ROUTES = "Logical_Router_Static_Route"
POLICIES = "Logical_Router_Policy"
LOG = "the log of ovn-northd"
_ECMP_MEMBER = "reg8[16..31]"  # the register for the number of a next hop
FLOWS = Select("Logical_Flow", (), ("_uuid", "external_ids"))  # a reply has equal rows only once
_BINDINGS = Select("Port_Binding", (), ("logical_port",))
_HELD_IN = {ROUTES: "static_routes", POLICIES: "policies"}  # the columns of a router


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
    ROUTES: Flows(frozenset({"lr_in_ip_routing", "lr_in_ip_routing_ecmp"}), f"{_NEXT_HOP}, or the router is disabled"),
    POLICIES: Flows(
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
    known: list[Diagnostic],
    reported_next_hops: Collection[str] = (),
) -> list[Diagnostic]:
    """Wait until OVN has applied the written rows, and add warnings for those without the intended effect.

    :param level: `none`, `sb` or `hv`; with `none`, or if nothing was written, this returns at once.
    :param rows: the uuids of the written rows by table.
    :param known: the warnings so far; they name the `reported_next_hops` as unusable.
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
    except TaskError as e:
        e.warnings = known  # they can contain the reason
        raise
    return [*known, *effect_warnings(client, southbound, level, target, rows, reported_next_hops)]


def effect_warnings(
    client: Client,
    southbound: Callable[[], Client],
    level: str,
    target: int,
    rows: Mapping[str, Collection[str]],
    reported_next_hops: Collection[str],
) -> list[Diagnostic]:
    """Warn about rows that have no effect, once the daemons have reached `target`."""
    warnings = _without_effect(client, southbound, target, rows, reported_next_hops)
    if level == "hv":
        warnings += wait_for_backends(client, southbound, rows.get("Load_Balancer", ()))
    return warnings


def unchanged_group_warnings(
    client: Client, southbound: Callable[[], Client], uuids: Collection[str]
) -> list[Diagnostic]:
    """Warn about port groups that the Southbound has lost after earlier tasks. Older releases lose none."""
    if not uuids or older(client.schema.name, "25.09", client.schema.version):
        return []
    with suppress(TaskError), closing(southbound()) as sb:
        return _lost_groups(client, sb, uuids)
    return []


def _lost_groups(client: Client, sb: Client, uuids: Collection[str]) -> list[Diagnostic]:
    groups = lost_port_groups(client, sb, uuids)
    return [Diagnostic("port_group_lost", f"{PORT_GROUPS} {group}", LOSS, RECOMPUTE) for group in groups]


def _without_effect(
    client: Client,
    southbound: Callable[[], Client],
    target: int,
    rows: Mapping[str, Collection[str]],
    reported_next_hops: Collection[str],
) -> list[Diagnostic]:
    rows = _with_dependents(client, rows)
    if not any(rows.get(table) for table in (*TABLES, PORTS, PORT_GROUPS, ROUTER_PORTS, *REFERRING)):
        return []
    warnings: list[Diagnostic] = []
    with suppress(TaskError), closing(southbound()) as sb:
        # this member of the cluster can be behind the one that ovn-northd writes to
        wait_until(lambda: native_rows(sb, GLOBAL)[0][0]["nb_cfg"] >= target, sb.deadline, PAUSE)
        for table in TABLES:
            warnings += _without_flows(client, sb, table, rows.get(table, ()), reported_next_hops)
        warnings += _unassigned(client, southbound, rows.get(PORTS, ()))
        warnings += _without_binding(client, sb, rows)
        warnings += missing_chassis(client, sb, rows)
        warnings += cannot_learn(client, sb, rows)
        warnings += _lost_groups(client, sb, rows.get(PORT_GROUPS, ()))  # last: it can use all the time
    return sorted(warnings)


def _with_dependents(northbound: Client, rows: Mapping[str, Collection[str]]) -> dict[str, set[str]]:
    """Add the ports of changed routers, and the routes and policies that depend on the networks of changed ports."""
    extended = {table: set(uuids) for table, uuids in rows.items()}
    view = View(northbound, {ROUTERS: ("ports", *_HELD_IN.values())})
    with_changed_ports = view.find(ROUTERS, "ports", rows.get(ROUTER_PORTS, ()))
    changed = view.get(ROUTERS, rows.get(ROUTERS, ()))
    for router in with_changed_ports + changed:
        for table, column in _HELD_IN.items():
            extended.setdefault(table, set()).update(router[column])
    for router in changed:
        extended.setdefault(ROUTER_PORTS, set()).update(router["ports"])
    return extended


def _rows(northbound: Client, table: str, uuids: Collection[str]) -> list[Row]:
    """Read those of the rows that still exist in the Northbound."""
    if not uuids:
        return []
    return rows_of(northbound, Select(table, (), tuple(northbound.schema.columns(table))), uuids)


# -- logical flows ---------------------------------------------------------------------


def _without_flows(
    northbound: Client, southbound: Client, table: str, uuids: Collection[str], reported_next_hops: Collection[str]
) -> Iterator[Diagnostic]:
    """Find routes, policies and NAT rules without logical flows, or without those for some of their next hops."""
    if not uuids:
        return
    expected = TABLES[table]
    with_flows, hops_with_flows = _count_flows(southbound, expected, uuids)
    suspects = {uuid for uuid in uuids if _hint(uuid) not in with_flows or hops_with_flows[_hint(uuid)]}
    view = View(northbound, ROUTER_COLUMNS)
    for row in _rows(northbound, table, suspects):
        if any(hop in reported_next_hops for hop in _next_hops(row)) or _can_work(view, table, row):
            continue
        hint = _hint(row["_uuid"])
        given = len(row.get("nexthops", ()))
        is_shared = hops_with_flows[hint] > 0 and _has_selecting_flow(southbound, row)
        if hint not in with_flows and not is_shared:
            yield Diagnostic(
                "row_without_flows",
                f"{table} {label_of(table, row)}",
                f"has no effect, since ovn-northd creates no logical flows for it: {expected.reason}",
            )
        elif hops_with_flows[hint] < given:
            yield Diagnostic(
                "next_hop_outside_networks",
                f"{table} {label_of(table, row)}",
                f"uses only {hops_with_flows[hint]} of its {given} next hops: {_NEXT_HOP}s",
            )


def _hint(uuid: str) -> str:
    """Return the `stage-hint` of the logical flows of a row."""
    return uuid[:8]


def _count_flows(southbound: Client, expected: Flows, uuids: Collection[str]) -> tuple[set[str], Counter[str]]:
    """Return the hints that logical flows have, at least of some rows, and the number of next hops of each hint."""
    if len(uuids) <= MANY:
        selects = [with_external_id(FLOWS, "stage-hint", _hint(uuid)) for uuid in uuids]
    else:
        selects = [with_external_id(FLOWS, "stage-name", stage) for stage in (*expected.stages, expected.hops) if stage]
    hints = set()
    hops: Counter[str] = Counter()
    for flow in chain(*native_rows(southbound, *selects)):
        marks = flow["external_ids"]
        if marks["stage-name"] in expected.stages:
            hints.add(marks.get("stage-hint"))
        elif marks["stage-name"] == expected.hops:
            hops[marks.get("stage-hint")] += 1
    return hints, hops


def _next_hops(row: Row) -> list[Any]:
    return row.get("nexthops") or [row.get("nexthop")]


def _has_selecting_flow(southbound: Client, policy: Row) -> bool:
    """Whether a flow selects among the next hops of a policy. It does not name them, so routers can share it."""
    conditions = (("match", "==", policy["match"]), ("priority", "==", policy["priority"]))
    (flows,) = native_rows(southbound, Select("Logical_Flow", conditions, ("actions",)))
    return any(_ECMP_MEMBER in flow["actions"] for flow in flows)


def _can_work(view: View, table: str, row: Row) -> bool:
    """Whether the router of a route, policy or NAT rule has all that this row needs."""
    routers = view.find(ROUTERS, _HELD_IN.get(table, "nat"), [row["_uuid"]])
    if not routers:  # another task has removed the row
        return True
    router = routers[0]
    if router.enabled is False:
        return False
    if table == "NAT":
        return _has_gateway(router, row)
    if row.get("action") == "jump":
        return any(policy.chain == row["jump_chain"] for policy in router.policies)
    if row.get("action") in ("allow", "drop") or row.get("nexthop") == "discard":
        return True
    paths = [_has_path(router, hop or "", row.get("output_port")) for hop in _next_hops(row)]
    if row.get("bfd") or row.get("bfd_sessions"):  # the flows depend on the states of the sessions
        return any(paths)
    return all(paths)


def _has_gateway(router: ViewRow, nat: Row) -> bool:
    """Whether a router has a place at which it can apply a NAT rule."""
    gateways = gateway_ports(router)
    if nat["gateway_port"]:
        return any(port.uuid == nat["gateway_port"] for port in gateways)
    if bound_chassis(router) or len(gateways) == 1:
        return True
    return port_with_network_of(gateways, nat["external_ip"]) is not None


def _has_path(router: ViewRow, hop: str, output_port: Optional[str]) -> bool:
    """Whether a port of a router leads to a next hop.

    :param output_port: the name of a port for a route, and its uuid for a policy.
    """
    if not output_port:
        if hop.lower().startswith("fe80:"):
            return bool(router.ports)
        return port_with_network_of(router.ports, hop) is not None
    for port in router.ports:
        if output_port in (port.name, port.uuid):
            needs_ipv4 = bool(hop) and ":" not in hop  # each port has a link-local IPv6 address
            return not needs_ipv4 or any(":" not in network for network in port.networks)
    return False


# -- port bindings ---------------------------------------------------------------------


def _without_binding(
    northbound: Client, southbound: Client, rows: Mapping[str, Collection[str]]
) -> Iterator[Diagnostic]:
    """Find ports and gateways that ovn-northd ignores."""
    warning_if_missing: dict[str, Diagnostic] = {}  # by the name of the port binding
    for table in (PORTS, ROUTER_PORTS):
        for row in _rows(northbound, table, rows.get(table, ())):
            warning_if_missing.update(_expected_bindings(table, row))
    are_few = len(warning_if_missing) <= MANY
    selects = [where(_BINDINGS, "logical_port", name) for name in warning_if_missing] if are_few else [_BINDINGS]
    bound = {row["logical_port"] for row in chain(*native_rows(southbound, *selects))}
    for name, warning in warning_if_missing.items():
        if name not in bound:
            yield warning


def _expected_bindings(table: str, port: Row) -> dict[str, Diagnostic]:
    """Return the names of the port bindings of a port, each with the warning for the case that it is missing."""
    name = port["name"]
    expected = {
        name: (
            Diagnostic(
                "row_without_flows",
                f"{table} {name}",
                "has no effect, since ovn-northd creates no port binding for it",
                f"check its values, and {LOG}",
            )
        )
    }
    if table == ROUTER_PORTS and is_gateway_port(port):
        expected[f"cr-{name}"] = Diagnostic(
            "option_without_effect",
            f"{table} {name}",
            "its gateway chassis have no effect, since options:chassis already binds the whole router to one chassis",
            "remove one of them",
        )
    return expected


# -- dynamic addresses -----------------------------------------------------------------


def _unassigned(northbound: Client, southbound: Callable[[], Client], uuids: Collection[str]) -> Iterator[Diagnostic]:
    """Explain why OVN has assigned no IP address to ports."""
    ports = _without_dynamic_ip(northbound, uuids)
    forgotten = [port["_uuid"] for port in ports if port["dynamic_addresses"] is None]
    if forgotten:
        # OVN 26.03.1 chooses no address for a port that is created together with its switch. If this column changes, it
        # does, and replaces the value.
        northbound.transact_with_retry([_reset_dynamic_addresses(uuid) for uuid in forgotten])
        synchronise(northbound, "sb", southbound)
        ports = _without_dynamic_ip(northbound, uuids)
    view = View(northbound, {"Logical_Switch": ("name", "other_config")})
    for port in ports:
        for switch in view.find("Logical_Switch", "ports", [port["_uuid"]]):
            config = switch.other_config
            if config.get("mac_only") != "true":
                reason = "has no address left in its subnet" if "subnet" in config else "has no subnet in other_config"
                yield Diagnostic(
                    "dynamic_address_missing",
                    f"{PORTS} {port['name']}",
                    f"has no IP address from OVN, since the switch {switch.name} {reason}",
                )


def _reset_dynamic_addresses(uuid: str) -> dict[str, Any]:
    return {
        "op": "update",
        "table": PORTS,
        "where": [["_uuid", "==", ["uuid", uuid]]],
        "row": {"dynamic_addresses": ""},
    }


def _without_dynamic_ip(northbound: Client, uuids: Collection[str]) -> list[Row]:
    """Return the ports that request an IP address from OVN and have none."""
    ports = []
    for port in _rows(northbound, PORTS, uuids):
        assigned = (port["dynamic_addresses"] or "").split()  # a MAC address, and the IP addresses that OVN has chosen
        if len(assigned) < 2 and has_dynamic_addresses(port):
            ports.append(port)
    return ports
