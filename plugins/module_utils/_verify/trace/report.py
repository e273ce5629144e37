# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn a trace into result data for playbooks."""

from __future__ import annotations

import shlex
from typing import Any, Optional

from ..._base.addresses import host
from ..._ovn.graph.names import INTERNET
from ..._ovn.graph.ports import Network
from .balancers import balanced
from .parse import Step
from .verdict import DELIVERED, DROPPED, REJECTED, UNRESOLVED, Verdict, selected, translated

Row = dict[str, Any]


def to_result(step: Step, names: dict[str, tuple[str, str]], rows: dict[str, Row]) -> Row:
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
        "row": rows.get(step.flow or ""),
    }


def deciding_step(steps: list[Step], last: Optional[Step], rows: dict[str, Row]) -> Optional[Step]:
    """Return the step whose rule decided that the path ends at `last`.

    In newer releases, one table evaluates the ACLs and stores the verdict, and a later table acts on it.
    """
    if last is None or last.flow in rows or not last.stage.endswith("_action"):
        return last
    stage = last.stage[: -len("_action")]
    before = steps[: steps.index(last)]
    found = [
        step
        for step in before
        if step.datapath == last.datapath and step.pipeline == last.pipeline and step.stage in (f"{stage}_eval", stage)
    ]
    row = rows.get(found[-1].flow or "") if found else None
    return found[-1] if row and row["row"].get("action") != "pass" else last  # after "pass", the default action decides


def explain_acl(verdict: Verdict, by: Optional[Row], northbound_read: bool) -> None:
    """Set the reason of a packet that ACLs have dropped or rejected. This needs the Northbound rows."""
    if by is None or not northbound_read or "acl" not in by["stage"] or verdict.verdict not in (DROPPED, REJECTED):
        return
    row = by["row"]
    if row and row["table"] == "ACL":
        is_silent = row["row"]["action"] == "reject" and verdict.verdict == DROPPED
        verdict.reason = f"the action of the ACL is {row['row']['action']}" + (
            "; OVN's notification does not reach the sender" if is_silent else ""
        )
    else:
        verdict.reason = "no ACL matches, and options:default_acl_drop is set"


def balancing(steps: list[Step], backend: Optional[str], rows: dict[str, Row]) -> list[Row]:
    """Return the load balancers that the packet met. `backend` is the backend that ovn-trace was told to choose."""
    found = []
    for step in steps:
        backends = list(balanced(step))
        if backends and not step.generated:
            row = rows.get(step.flow or "")
            chosen = next((entry for entry in backends if host(entry) == host(backend or "")), None) or (
                backends[0] if len(backends) == 1 else None
            )
            found.append({"backend": chosen, "backends": backends, "load_balancer": row["name"] if row else None})
    return found


def nats(steps: list[Step], rows: dict[str, Row]) -> list[Row]:
    """Return the address translations in their order."""
    found = []
    for step in steps:
        for change in [] if step.generated else translated(step):
            row = rows.get(step.flow or "")
            found.append({**change, "rule": row["name"] if row and row["table"] == "NAT" else None})
    return found


def members(steps: list[Step]) -> list[Row]:
    """Return the selections among equal routes or policies."""
    return [{"stage": step.stage, "member": number} for step in steps if (number := selected(step)) is not None]


def gateways(network: Network, chassis: dict[str, str], steps: list[Step]) -> list[Row]:
    """Return the gateways that the packet passes: router ports that are bound to one chassis."""
    names = [redirect[0] for step in steps if not step.generated for redirect in step.redirects]
    names += [
        output.port for step in steps for output in step.outputs if output.type == "l3gateway" and not step.generated
    ]
    found = []
    for name in dict.fromkeys(names):
        row = network.find(name)
        router = network.datapath(row["datapath"]) if row else ("", "", None)
        if row and router[1] == "router":  # the peer port on the switch has this type as well
            found.append(
                {
                    "port": name,
                    "type": row["type"],
                    "datapath": router[0],
                    "chassis": chassis.get(row["chassis"] or ""),
                }
            )
    return found


def delivered(network: Network, verdict: Verdict) -> list[Row]:
    """Return the ports to which the packet was delivered."""
    found = []
    for output in verdict.outputs:
        row = network.find(output.port)
        name, kind, dummy = network.datapath(row["datapath"]) if row else ("", "", None)
        options = row["options"] if row else {}
        found.append(
            {
                "port": output.port,
                "type": output.type,
                "datapath": name,
                "datapath_type": kind,
                "network_name": options.get("network_name"),
            }
        )
    return found


def sentence(sender: str, to: str, verdict: Verdict, outputs: list[Row], step: Optional[Row]) -> str:
    """Return the result in one sentence."""
    beginning = f"{sender} to {to}: {verdict.verdict}"
    ports = ", ".join(output["port"] for output in outputs)
    if verdict.verdict == DELIVERED:
        return f"{sender} to {to}: {verdict.reason}" if verdict.reason else f"{beginning} to {ports}"
    if step is None:
        return ": ".join(filter(None, [beginning, verdict.reason]))
    where = f"{step['datapath_type'] or 'datapath'} {step['datapath']}, table {step['stage'] or step['table']}"
    row = step["row"]
    rule = f", {row['table']} {row['name']}" + (f" of {row['of']['name']}" if row["of"] else "") if row else ""
    end = f" (through {ports})" if verdict.verdict == UNRESOLVED and ports else ""
    return f"{beginning} in {where}{rule}: {verdict.reason}{end}"


def next_step(failures: list[Row]) -> list[str]:
    """Return the command that names the cause and a remedy for the first connection that should work."""
    for one in failures:
        if one["expect"] == "allow" and one["sent_by"] and one["protocol"] in ("icmp", "tcp", "udp", "sctp"):
            values = {
                "from": INTERNET if one["from"] == INTERNET else one["sent_by"],
                "to": one["sent_to"],
                "port": one["sent_to_port"],
            }
            values |= {"protocol": one["protocol"]} if one["protocol"] in ("udp", "sctp") else {}
            words = [f"-e {shlex.quote(f'ovn_explain_{name}={value}')}" for name, value in values.items() if value]
            return [f"For a remedy, run: ansible-playbook -i INVENTORY northbound.ovn.explain {' '.join(words)}"]
    return []
