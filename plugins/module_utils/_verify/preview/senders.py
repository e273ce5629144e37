# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find ports whose packets all rules treat alike, so that two of them stand for all."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from itertools import chain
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
        self._model = model
        self._version = version
        self._names: set[str] = set()  # of ports and port groups
        self._sets: dict[int, set[str]] = {}  # the compared address sets of each address
        self._masks: dict[str, dict[int, set[int]]] = {"eth.src": {}, f"ip{version}.src": {}}
        self._limits: dict[str, set[int]] = {root: set() for root in self._masks}
        self.known = True  # whether all rules can be read
        matches = {flow.match for flow in chain.from_iterable(model.flows.values())}
        for match in matches:
            can_read_source = "src" in match or "inport" in match or "^" in match
            if not can_read_source or not relevant.meets(model, match):
                continue
            expression = parsed(match)
            if expression is None:
                self.known = False
                continue
            for cmp in expression.comparisons:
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
        of_macs = tuple(self._value("eth.src", mac) for mac in macs)
        if addresses is None:
            return of_macs, None
        root = f"ip{self._version}.src"
        return of_macs, frozenset(self._value(root, address) for address in addresses)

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
    can_compare = all(of_model.known for of_model in sources)
    alike: dict[Any, list[str]] = {}
    for name in names:
        ports = [model.ports.get(name) for model in models]
        key: Any = name
        if can_compare and all(port is None or port.type == "" for port in ports):
            key = tuple([of_model.of(port) for of_model, port in zip(sources, ports)])
        alike.setdefault(key, []).append(name)
    representatives = {}
    for group in alike.values():
        for name in group[:_ENOUGH]:
            representatives[name] = frozenset(group)
    return representatives
