# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a trace into result data for playbooks."""

from __future__ import annotations

from typing import Any, Optional

from ..._base.addresses import host
from ..._base.extra_vars import extra_vars_text
from ..._ovn.graph.names import INTERNET
from ..._ovn.graph.ports import Network
from .balancers import balanced
from .parse import FlowKey, Step
from .rows import title_of
from .verdict import (
    DELIVERED,
    DROPPED,
    NOT_NOTIFIED,
    REASONS,
    REJECTED,
    UNRESOLVED,
    DropKind,
    Verdict,
    selected,
    translated,
)

Row = dict[str, Any]


def to_result(step: Step, names: dict[str, tuple[str, str]], rows: dict[FlowKey, Row]) -> Row:
    """Return one table of the path as a result."""
    name, kind = names.get(step.datapath, (step.datapath, ""))
    return {
        "datapath": name,
        "datapath_type": kind,
        "pipeline": step.pipeline,
        "inport": step.inport,
        "outport": step.outport or None,
        "table": step.table,
        "stage": step.stage,
        "priority": step.priority,
        "match": step.match,
        "actions": step.actions,
        "changes": step.changes,
        "notes": step.notes,
        "within": list(step.within),
        "flow": step.flow,
        "source": step.source or None,
        "row": rows.get(step.key),
    }


def deciding_step(steps: list[Step], last: Optional[Step], rows: dict[FlowKey, Row]) -> Optional[Step]:
    """Return the step whose rule decided that the path ends at `last`.

    In newer releases, one table evaluates the ACLs and stores the verdict, and a later table acts on it.
    """
    if last is None or last.key in rows or not last.stage.endswith("_action"):
        return last
    stage = last.stage.removesuffix("_action")
    for step in reversed(steps[: steps.index(last)]):
        if step.datapath == last.datapath and step.pipeline == last.pipeline and step.stage in (f"{stage}_eval", stage):
            row = rows.get(step.key)
            if row and row["row"].get("action") != "pass":  # after "pass", the default action decides
                return step
            break
    return last


def explain_acl(verdict: Verdict, by: Optional[Row], northbound_read: bool) -> None:
    """Set the reason of a packet that ACLs have dropped or rejected. This needs the Northbound rows."""
    if by is None or not northbound_read or "acl" not in by["stage"] or verdict.verdict not in (DROPPED, REJECTED):
        return
    row = by["row"]
    if not row or row["table"] != "ACL":
        verdict.drop = DropKind.DEFAULT_ACL
        verdict.reason = REASONS[DropKind.DEFAULT_ACL]
        return

    action = row["row"]["action"]
    verdict.drop = DropKind.ACL
    verdict.reason = f"the action of the ACL is {action}"
    if action == "reject" and verdict.verdict == DROPPED:
        verdict.reason += f"; {NOT_NOTIFIED}"


def balancing(steps: list[Step], backend: Optional[str], rows: dict[FlowKey, Row]) -> list[Row]:
    """Return the load balancers that the packet met. `backend` is the backend that ovn-trace was told to choose."""
    balancers = []
    for step in steps:
        backends = list(balanced(step))
        if backends and not step.generated:
            row = rows.get(step.key)
            name = row["name"] if row else None
            balancers.append({"backend": _chosen(backends, backend), "backends": backends, "load_balancer": name})
    return balancers


def _chosen(backends: list[str], wanted: Optional[str]) -> Optional[str]:
    """Return the backend that a load balancer has chosen; `None` if that is unknown."""
    for backend in backends:
        if host(backend) == host(wanted or ""):
            return backend
    return backends[0] if len(backends) == 1 else None


def nats(steps: list[Step], rows: dict[FlowKey, Row]) -> list[Row]:
    """Return the address translations in their order."""
    translations = []
    for step in steps:
        if step.generated:
            continue
        row = rows.get(step.key)
        rule = row["name"] if row and row["table"] == "NAT" else None
        for change in translated(step):
            translations.append({**change, "rule": rule})
    return translations


def members(steps: list[Step]) -> list[Row]:
    """Return the selections among equal routes or policies."""
    selections = []
    for step in steps:
        number = selected(step)
        if number is not None:
            selections.append({"stage": step.stage, "member": number})
    return selections


def gateways(network: Network, chassis: dict[str, str], steps: list[Step]) -> list[Row]:
    """Return the gateways that the packet passes: router ports that are bound to one chassis."""
    passed = []
    for name in _gateway_ports(steps):
        port = network.find(name)
        if port is None:
            continue
        datapath = network.datapath(port["datapath"])
        if datapath.kind == "router":  # the peer port on the switch has the type l3gateway as well
            bound_to = chassis.get(port["chassis"] or "")
            passed.append({"port": name, "type": port["type"], "datapath": datapath.name, "chassis": bound_to})
    return passed


def _gateway_ports(steps: list[Step]) -> list[str]:
    """Return the ports of the type chassisredirect on the path, and then those of the type l3gateway."""
    redirects: list[str] = []
    l3gateways: list[str] = []
    for step in steps:
        if not step.generated:
            redirects += [redirect for redirect, _router_port in step.redirects]
            l3gateways += [output.port for output in step.outputs if output.type == "l3gateway"]
    return list(dict.fromkeys(redirects + l3gateways))


def delivered(network: Network, verdict: Verdict) -> list[Row]:
    """Return the ports to which the packet was delivered."""
    results = []
    for output in verdict.outputs:
        result: Row = {
            "port": output.port,
            "type": output.type,
            "datapath": "",
            "datapath_type": "",
            "network_name": None,
        }
        port = network.find(output.port)
        if port:
            datapath = network.datapath(port["datapath"])
            result["datapath"] = datapath.name
            result["datapath_type"] = datapath.kind
            result["network_name"] = port["options"].get("network_name")
        results.append(result)
    return results


def sentence(sender: str, to: str, verdict: Verdict, outputs: list[Row], step: Optional[Row]) -> str:
    """Return the result in one sentence."""
    return f"{sender} to {to}: {outcome_text(verdict, outputs, step)}"


def outcome_text(verdict: Verdict, outputs: list[Row], step: Optional[Row], with_table: bool = True) -> str:
    """Return what becomes of a packet, where, and why."""
    ports = ", ".join(output["port"] for output in outputs)
    if verdict.verdict == DELIVERED:
        return verdict.reason or f"{DELIVERED} to {ports}"
    if step is None:
        return f"{verdict.verdict}: {verdict.reason}" if verdict.reason else verdict.verdict

    text = f"{verdict.verdict} in {_place(step, with_table)}: {verdict.reason}"
    if verdict.verdict == UNRESOLVED and ports:
        text += f" (through {ports})"
    return text


def _place(step: Row, with_table: bool) -> str:
    """Return the datapath and the table of a step, and its Northbound row if that is known."""
    place = f"{step['datapath_type'] or 'datapath'} {step['datapath']}"
    if with_table:
        place += f", table {step['stage'] or step['table']}"
    if step["row"]:
        place += f", {title_of(step['row'])}"
    return place


def next_step(failures: list[Row], command: str = "ansible-playbook -i INVENTORY northbound.ovn.explain") -> list[str]:
    """Return the command that names the cause and a remedy for the first connection that should work."""
    for failure in failures:
        if (
            failure["expect"] == "allow"
            and failure["sent_by"]
            and failure["protocol"] in ("icmp", "tcp", "udp", "sctp")
        ):
            return [f"For a remedy, run: {command} {_variables(failure)}"]
    return []


def _variables(failure: Row) -> str:
    """Return the arguments with which the playbook `explain` asks about a connection."""
    values = {
        "from": INTERNET if failure["from"] == INTERNET else failure["sent_by"],
        "to": failure["sent_to"],
        "port": failure["sent_to_port"],
    }
    if failure["protocol"] in ("udp", "sctp"):
        values["protocol"] = failure["protocol"]
    return extra_vars_text(**{f"ovn_explain_{name}": str(value) for name, value in values.items() if value})
