# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Trace packets where ovn-trace simplifies too much, with a corrected view of the Southbound.

`pkt.mark`, which logical flows do not read, holds the chassis where the packet is, and flows compare it with the
chassis that they require. Its first bits hold the flags that ovn-trace, unlike ovn-controller, clears between the two
pipelines of a router. Its last bits hold the choices of the packet.
"""

from __future__ import annotations

import json
import re
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, closing
from typing import Any, Optional

from ..._base.ovsdb.client import Client, Select
from ..._ovn.match.check import MatchError, check
from ..._ovn.match.fields import OMITTED
from . import choices
from .doubts import PORT_RANGE
from .packet import PORTED
from .parse import Step
from .places import GROUP, NAME, RESIDENT, PortLocations, moves, returns
from .port_security import answers_of_hosts, exceptions
from .program import TEMPLATE, Daemon, Program, TracedServer
from .view import CorrectingProxy, Tables

# Actions that ovn-trace does not execute as ovn-controller does, and others with the right effect.
# - It aborts at `nd_na_router`, and ends the path in a gateway router at `ct_snat`.
# - It leaves a router solicitation as it is at `put_nd_ra_opts`.
# - It sends a neighbor solicitation to the destination of the packet, so other routers forward it and ask again.
# - It leaves the reply to a DHCP renewal addressed to the server.
# - `commit_lb_aff` drops the first packet of a client to a load balancer with affinity_timeout. The path is that of the
#   repeated packet.
_SPECIAL = re.compile(r"nd_na_router|nd_ns \{ nd|ct_snat;|put_nd_ra_opts|put_dhcp_opts|commit_lb_aff|pkt\.mark")
_REPLACED = (
    (re.compile(r"pkt\.mark = \d+; ?"), ""),
    (re.compile(r"nd_na_router \{"), "nd_na {"),
    (re.compile(r"nd_ns \{ nd"), "nd_ns { ip6.dst = ff02::1:ff00:0; nd"),
    (re.compile(r"ct_snat;"), "ct_dnat;"),
    (re.compile(r"(reg\d+\[\d+\]) = put_nd_ra_opts\([^;]*\);"), r"icmp6.type = 134; \1 = 1;"),
    (re.compile(r"reg\d+\[\d+\] = put_dhcp_opts\(offerip = ([\d.]+)"), r"ip4.dst = \1; \g<0>"),
    (re.compile(r"commit_lb_aff\(.*"), "next;"),
)
FEW = 2000  # connection tracking states of each process, which starts faster than with STATES
KEPT = 8  # ovn-trace processes, each with the variables of another chassis
STATIC_MACS = Select("Static_MAC_Binding", (), ("logical_port", "ip", "mac", "datapath", "override_dynamic_mac"))
_VALUES = r"(?:\{[^}]*\}|\w+)"
_OMITTED = re.compile(rf"(?:{_VALUES}\s*==\s*)?(?:{'|'.join(map(re.escape, OMITTED))})(?:\s*==\s*{_VALUES})?")
_ANY_RESIDENT = re.compile(rf"is_chassis_resident\(({NAME})\)")
_OUTPORT = re.compile(rf"outport = ({NAME});")
_CHASSIS = "pkt.mark[7..19]"
_FLAGS = {
    "flags.force_snat_for_lb": "pkt.mark[0]",
    "flags.skip_snat_for_lb": "pkt.mark[1]",
    "flags.force_snat_for_dnat": "pkt.mark[2]",
    "flags.network_id": "pkt.mark[3..6]",
}
_MARK = re.compile(r"pkt\.mark[^;]* = [^;]*; ?")
_READS_MARK = re.compile(r"pkt\.mark(?!\[)")
_CLEAR = "ct_clear;"  # ovn-controller does so when a packet enters the next switch or router
_UNMARKED = "ct_label[32..63]"  # always 0 in ovn-trace


def omits(match: str) -> bool:
    """Return whether ovn-controller omits a part of a match, unlike ovn-trace."""
    return any(name in match for name in OMITTED)


def _is_valid(match: str) -> bool:
    """Return whether OVN can parse a match.

    A correction must not give an effect to a flow that ovn-controller ignores.
    """
    try:
        check(match)
    except MatchError:
        return False
    return True


class CorrectedTracers:
    """ovn-trace processes that read a corrected view of the Southbound. They start when first needed."""

    def __init__(
        self, program: Program, southbound: Client, places: PortLocations, states: list[str], member: int
    ) -> None:
        self._program = program
        self._southbound = southbound
        self._places = places
        self._states = states
        self._member = member
        self._running: dict[Optional[str], tuple[Daemon, ExitStack]] = {}
        self._numbers: dict[Optional[str], int] = {None: 0}
        self._gateways: dict[str, str] = {}  # the chassis of gateway ports, by their quoted names
        self._static_macs: list[dict[str, Any]] = []
        self.complaints: list[str] = []
        # The original matches of changed flows, by the first 8 digits of their uuids, and the actions of split flows
        # for each process.
        self._matches: dict[str, str] = {}
        self._priorities: dict[str, int] = {}
        self._actions: dict[Optional[str], dict[str, str]] = {}

    def trace(self, flow: str, chassis: Optional[str], chosen: int = 0) -> str:
        """Return the output of ovn-trace for a packet that starts on `chassis`.

        :param chosen: the bits with the choices of the packet; by default it takes the first backend or member.
        """
        key = self._key(chassis)
        if key not in self._running:
            self._start(key)
        daemon, _stack = self._running[key]
        mark = self._number(chassis) << 7 | choices.mark(chosen)
        return daemon.trace(f"{flow} && pkt.mark == {mark}")

    def _start(self, chassis: Optional[str]) -> None:
        """Start an ovn-trace with the template variables of a chassis, in place of the oldest if there are many."""
        if len(self._running) >= KEPT:
            oldest = next(iter(self._running))
            _daemon, oldest_stack = self._running.pop(oldest)
            oldest_stack.close()
        gateways = self._places.gateways()
        self._gateways = {json.dumps(port, ensure_ascii=False): place for port, place in gateways.items()}
        (self._static_macs,) = self._southbound.select(STATIC_MACS)
        with ExitStack() as stack:
            folder = stack.enter_context(closing(self._program.shell())).folder
            proxy = CorrectingProxy(
                self._southbound.server,
                folder,
                lambda tables: self._correct(tables, chassis),
                self._program.deadline,
            )
            stack.enter_context(proxy)
            daemon = self._program.daemon(self._states, self._member, TracedServer((proxy.remote,)), FEW)
            stack.callback(daemon.close)
            self.complaints += daemon.complaints
            self._running[chassis] = (daemon, stack.pop_all())

    def _key(self, chassis: Optional[str]) -> Optional[str]:
        """Return the chassis if it needs a process of its own."""
        return chassis if self._places.variables(chassis) else None

    def _number(self, chassis: Optional[str]) -> int:
        """Return the number of a chassis with 13 bits; 0 if it is unknown, which every flow accepts."""
        return self._numbers.setdefault(chassis, len(self._numbers) % 2**13)

    def restore(self, path: list[Step], chassis: Optional[str]) -> list[Step]:
        """Replace the corrected flows of a path by the original ones."""
        split = self._actions[self._key(chassis)]
        for step in path:
            flow = step.flow or ""
            step.match = self._matches.get(flow, step.match)
            step.priority = self._priorities.get(flow, step.priority)
            if (step.pipeline, step.table, step.actions[:1]) == ("ingress", 0, [_CLEAR]):
                del step.actions[0]
            step.actions = [_with_flags(action) for action in step.actions if not _MARK.fullmatch(action)]
            if flow in split:
                step.actions = [choices.restored(action, split[flow]) for action in step.actions]
                step.changes = [change.partition(" /* Randomly")[0] for change in step.changes]
        return path

    def close(self) -> None:
        """Stop the processes."""
        for _daemon, stack in self._running.values():
            stack.close()
        self._running.clear()

    def _correct(self, tables: Tables, chassis: Optional[str]) -> None:
        """Change the rows of the Southbound so that ovn-trace treats packets as a chassis does."""
        variables = self._places.variables(chassis)
        flows = tables.get("Logical_Flow", {})
        split = self._actions[chassis] = {}
        for key, flow in list(flows.items()):
            original_match = flow.get("match", "")
            match = _corrected_match(original_match, variables)
            actions = _corrected_actions(flow.get("actions", ""), variables)
            flow["match"], flow["actions"] = self._place(match, actions, flow)
            if not flow.get("table_id") and flow["pipeline"] == "ingress" and "next" in actions:
                flow["actions"] = f"{_CLEAR} {flow['actions']}"

            variants = list(_with_new_port(flow)) if "ct_dnat" in actions else []
            if variants:
                self._priorities[key[:8]] = flow.get("priority", 0)
            flow_per_option = self._split(flow, actions)
            if flow_per_option:
                split[key[:8]] = actions
                del flows[key]
                variants = flow_per_option
            for index, variant in enumerate(variants):
                flows[_similar_uuid(key, index + 1)] = variant
            if variants or flow["match"] != original_match:
                self._matches[key[:8]] = original_match

        for exception in list(exceptions(tables)):
            check = flows[exception.precedes]
            self._matches[exception.precedes[:8]] = check["match"]
            self._priorities[exception.precedes[:8]] = check.get("priority", 0)
            flows[exception.uuid] = exception.row
        _add_static_macs(tables, [*self._static_macs, *answers_of_hosts(tables)])
        _open_gateways(tables)

    def _split(self, flow: dict[str, Any], actions: str) -> list[dict[str, Any]]:
        """Return a flow for each backend or ECMP member; none if there is no choice, or too many options."""
        if "select(" not in actions and "backends=" not in actions:
            return []
        options = choices.options(actions, self._member)
        if len(options) <= 1 or choices.width(len(options)) > choices.BITS:
            return []
        parts = choices.split(flow["match"], flow["actions"], options)
        return [{**flow, "match": match, "actions": chosen} for match, chosen in parts]

    def _place(self, match: str, actions: str, flow: dict[str, Any]) -> tuple[str, str]:
        """Make a flow compare the chassis of the packet, and write it when the packet goes to another one."""
        for flag, mark in _FLAGS.items():
            match = match.replace(flag, mark)
            actions = actions.replace(flag, mark)
        if GROUP in actions:
            actions = f"{_CHASSIS} = 0; {actions}"
        elif 'outport = "' in actions:
            actions = _OUTPORT.sub(self._leave, actions)
        if "is_chassis_resident" not in match:
            return match, actions
        stage = dict(flow["external_ids"][1])["stage-name"]
        if not moves(stage):
            return _ANY_RESIDENT.sub(self._compare, match), actions
        place = self._required_chassis(match)
        if not place or actions == "drop;":
            return match, actions
        number = 0 if returns(stage) else self._number(place)
        return match, f"{_CHASSIS} = {number}; {actions}"

    def _required_chassis(self, match: str) -> Optional[str]:
        """Return the chassis of the first port in `is_chassis_resident` that has one."""
        for name in RESIDENT.findall(match):
            chassis = self._places.of(json.loads(name))
            if chassis:
                return chassis
        return None

    def _compare(self, condition: re.Match[str]) -> str:
        place = self._places.of(json.loads(condition[1]))
        return f"({_CHASSIS} == {{0, {self._number(place)}}})" if place else condition[0]

    def _leave(self, assignment: re.Match[str]) -> str:
        place = self._gateways.get(assignment[1])
        return f"{assignment[0]} {_CHASSIS} = {self._number(place)};" if place else assignment[0]


def _with_values(text: str, variables: dict[str, str]) -> str:
    """Replace the template variables that a chassis has by their values."""
    return TEMPLATE.sub(lambda name: variables.get(name[1], name[0]), text)


def _corrected_match(match: str, variables: dict[str, str]) -> str:
    if variables:
        match = _with_values(match, variables)
    if "pkt.mark" in match:
        match = _READS_MARK.sub(_UNMARKED, match)
    if omits(match) and _is_valid(match):
        match = _OMITTED.sub("ip", match)
    return match


def _corrected_actions(actions: str, variables: dict[str, str]) -> str:
    if variables:
        actions = _with_values(actions, variables)
    if _SPECIAL.search(actions):
        for wrong, right in _REPLACED:
            actions = wrong.sub(right, actions)
    return actions


def _similar_uuid(original: str, number: int) -> str:
    """Return another uuid with the same first 8 digits, which are all that ovn-trace shows."""
    return f"{original[:9]}{int(original[9:13], 16) ^ number:04x}{original[13:]}"


def _with_new_port(flow: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield flows that take precedence over a DNAT flow with a port range, and move other ports into it.

    ovn-trace ignores the range.
    """
    port_range = PORT_RANGE.search(flow["actions"])
    if not port_range:
        return
    first = port_range[1]
    last = port_range[2] or first
    for protocol in PORTED:
        yield {
            **flow,
            "priority": flow.get("priority", 0) + 1,
            "match": f"({flow['match']}) && {protocol} && !({first} <= {protocol}.dst <= {last})",
            "actions": f"{protocol}.dst = {first}; {flow['actions']}",
        }


def _with_flags(text: str) -> str:
    for flag, mark in _FLAGS.items():
        text = text.replace(mark, flag)
    return text


def _add_static_macs(tables: Tables, macs: list[dict[str, Any]]) -> None:
    """Add the rows of Static_MAC_Binding, which ovn-trace does not read, to MAC_Binding."""
    learned = tables.setdefault("MAC_Binding", {})
    keys = {(row.get("logical_port"), row.get("ip")): key for key, row in learned.items()}
    for static in macs:
        address = (static["logical_port"], static["ip"])
        if address not in keys or static["override_dynamic_mac"]:
            key = keys.setdefault(address, str(uuid.uuid4()))
            learned[key] = {name: static[name] for name in ("logical_port", "ip", "mac", "datapath")}


def _open_gateways(tables: Tables) -> None:
    """Replace the chassisredirect ports in multicast groups by their router ports, as ovn-controller does."""
    ports = tables.get("Port_Binding", {})
    uuids = {row["logical_port"]: key for key, row in ports.items()}
    router_ports = {}  # by the uuid of their chassisredirect port
    for key, row in ports.items():
        if row.get("type") == "chassisredirect":
            options = dict(row["options"][1])
            router_ports[key] = uuids.get(options.get("distributed-port"))
    for group in tables.get("Multicast_Group", {}).values():
        kind, value = group.get("ports", ["set", []])
        members = [value] if kind == "uuid" else [key for _uuid, key in value]
        opened = dict.fromkeys(router_ports.get(key) or key for key in members)
        group["ports"] = ["set", [["uuid", key] for key in opened]]
