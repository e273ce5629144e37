# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find ports whose packets all rules treat alike, so that two of them stand for all."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import Any, Optional

from ..._ovn.match.lexer import NumberToken
from ..._ovn.match.tree import Cmp, Name
from ..proof.conditions import parsed
from ..proof.header import IN, place, width
from ..proof.model import DatapathPort, Model
from ..proof.security import Masked, parts_of_rule
from .affected_packets import Relevant

_ENOUGH = 2  # a port does not send to itself, so another one must


class _Sources:
    """How the rules of a network tell the senders of packets apart."""

    def __init__(self, model: Model, relevant: Relevant, version: int) -> None:
        self._model, self._version = model, version
        self._names: set[str] = set()  # of ports and port groups
        self._sets: dict[int, set[str]] = {}  # the compared address sets of each address
        self._masks: dict[str, dict[int, set[int]]] = {"eth.src": {}, f"ip{version}.src": {}}
        self._limits: dict[str, set[int]] = {root: set() for root in self._masks}
        self.known = True  # whether all rules can be read
        for match in {
            flow.match
            for flows in model.flows.values()
            for flow in flows
            if "src" in flow.match or "inport" in flow.match or "^" in flow.match
        }:
            expression = parsed(match)
            if relevant.meets(model, match):
                self.known = self.known and expression is not None
                for cmp in expression.comparisons if expression else ():
                    self._add(cmp)

    def _add(self, cmp: Cmp) -> None:
        root, low = place(cmp.field, cmp.low)
        if root != IN and root not in self._masks:
            return
        for constant in cmp.constants:
            if isinstance(constant, Name) and root != IN:
                for address in self._model.addresses.get(constant.name, ()):
                    if address.mask is None:
                        self._sets.setdefault(address.value, set()).add(constant.name)
                    else:
                        self._add_value(root, address, 0, width(root))
            elif isinstance(constant, NumberToken):
                self._add_value(root, constant, low, cmp.bits or width(root))
                if cmp.relation not in ("==", "!="):
                    self._limits[root].add(constant.value)
            else:
                self._names.add(constant.name if isinstance(constant, Name) else constant)

    def _add_value(self, root: str, number: NumberToken, low: int, bits: int) -> None:
        mask = (1 << bits) - 1 if number.mask is None else number.mask
        self._masks[root].setdefault(mask << low, set()).add(number.value << low)

    def of(self, port: Optional[DatapathPort]) -> Any:
        """Return what distinguishes the packets of a port from those of others."""
        if port is None:
            return None
        groups = self._model.groups.get(port.datapath, {})
        names = frozenset(name for name in self._names if name == port.name or port.name in groups.get(name, ()))
        return port.datapath, port.type, names, frozenset(self._rule(rule) for rule in port.security)

    def _rule(self, rule: str) -> Any:
        macs, addresses = parts_of_rule(rule, True, self._version)
        root = f"ip{self._version}.src"
        return tuple(self._value("eth.src", one) for one in macs), addresses if addresses is None else frozenset(
            self._value(root, one) for one in addresses
        )

    def _value(self, root: str, allowed: Masked) -> Any:
        value, mask = allowed
        if mask != (1 << width(root)) - 1:
            return allowed
        masks = frozenset((mask, value & mask) for mask, values in self._masks[root].items() if value & mask in values)
        return (
            masks,
            frozenset(self._sets.get(value, ())),
            frozenset(limit for limit in self._limits[root] if value <= limit),
        )


def equivalent_senders(
    models: Collection[Model], names: Iterable[str], relevant: Relevant, version: int
) -> dict[str, frozenset[str]]:
    """Return ports that can stand for all others, each with those for which it stands.

    :param names: the senders. Ports to other networks only stand for themselves.
    """
    sources = [_Sources(model, relevant, version) for model in models]
    found: dict[Any, list[str]] = {}
    for name in names:
        ports = [model.ports.get(name) for model in models]
        same = all(one.known for one in sources) and all(port is None or port.type == "" for port in ports)
        found.setdefault(tuple([one.of(port) for one, port in zip(sources, ports)]) if same else name, []).append(name)
    return {name: frozenset(some) for some in found.values() for name in some[:_ENOUGH]}
