# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the ports whose packets a change can concern, so that the others need not be compared."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator, Mapping
from dataclasses import replace
from typing import Any, NamedTuple, Optional

from ..._ovn.match.lexer import NumberToken
from ..._ovn.match.tree import And, Cmp, Name, Node
from ..proof.conditions import parsed
from ..proof.live_registers import EGRESS
from ..proof.model import Model, ends
from ..proof.propagate import OWN_MAC


class Affected(NamedTuple):
    """The senders and receivers to compare.

    :param rules: the matches of all rules that only one network has, each with this network; `None` if other things
        differ as well.
    """

    senders: Collection[str]
    receivers: Collection[str]
    rules: Optional[Mapping[str, Model]] = None


class _Rule(NamedTuple):
    """A logical flow, which is equal in both networks if its text is."""

    datapath: str
    pipeline: str
    table: int
    priority: int
    match: str
    actions: str


def affected(before: Model, after: Model) -> Affected:
    """Return the ports between which packets must be compared.

    Only packets that meet a rule of one network alone can differ. If such a rule is for packets that a switch delivers
    to a workload, only this receiver is concerned, and if it is for packets from a workload, only this sender.
    """
    every = sorted({*ends(before.ports.values()), *ends(after.ports.values())})
    if _shape(before) != _shape(after):
        return Affected(every, every)
    groups = [_groups(model) for model in (before, after)]
    # Each ovn-northd chooses the address from which it checks the health of backends.
    sets = [
        {f"${name}": addresses for name, addresses in model.addresses.items() if name != OWN_MAC}
        for model in (before, after)
    ]
    changed = {
        key for one, other in (groups, sets) for key in one.keys() | other.keys() if one.get(key) != other.get(key)
    }
    pattern = re.compile("|".join([rf"{re.escape(name)}\b" for name in changed]) or "(?!)")
    one, other = (set(_rules(model)) for model in (before, after))
    different = (one ^ other).union(rule for rule in one if pattern.search(rule.match))
    # A set or group with other members can concern different packets in each network.
    rules = None if changed else {rule.match: before if rule in one else after for rule in different}
    found: dict[bool, set[str]] = {True: set(), False: set()}
    for rule in different:
        leaves = rule.pipeline == EGRESS
        ports = _ports(rule.match, "outport" if leaves else "inport", groups)
        if ports is None or any(
            name not in before.ports or before.ports[name].type not in ("", "localport") for name in ports
        ):
            return Affected(every, every, rules)
        found[leaves] |= ports
    if found[True] and found[False]:
        return Affected(every, every, rules)
    return (
        Affected(sorted(found[False]) or every, sorted(found[True]) or every, rules)
        if found[True] or found[False]
        else Affected((), ())
    )


def _shape(model: Model) -> Any:
    """Return the ports and their connections."""
    ports = {replace(port, datapath=model.origins[port.datapath]) for port in model.ports.values()}
    several = {
        (model.origins[datapath], name): frozenset(members)
        for datapath, some in model.multicast.items()
        for name, members in some.items()
    }
    return ports, several


def _groups(model: Model) -> dict[str, set[str]]:
    """Return the ports of each port group."""
    found: dict[str, set[str]] = {}
    for groups in model.groups.values():
        for name, members in groups.items():
            found.setdefault(f"@{name}", set()).update(members)
    return found


def _rules(model: Model) -> Iterator[_Rule]:
    for (datapath, pipeline, table), flows in model.flows.items():
        for flow in flows:
            yield _Rule(model.origins[datapath], pipeline, table, flow.priority, flow.match, flow.actions)


def _ports(match: str, field: str, groups: Collection[dict[str, set[str]]]) -> Optional[set[str]]:
    """Return the only ports for which a rule can match, in one of the networks; `None` for any."""
    expression = parsed(match)
    for term in _terms(expression.tree) if expression else ():
        if term.field.name == field and term.relation == "==":
            found: set[str] = set()
            for constant in term.constants:
                if isinstance(constant, Name):
                    found.update(*(some.get(f"@{constant.name}", ()) for some in groups))
                elif not isinstance(constant, NumberToken):
                    found.add(constant)
            return found
    return None


def _terms(node: Node) -> Iterator[Cmp]:
    """Return the comparisons that must all be true."""
    if isinstance(node, Cmp):
        yield node
    elif isinstance(node, And):
        for part in node.nodes:
            yield from _terms(part)
