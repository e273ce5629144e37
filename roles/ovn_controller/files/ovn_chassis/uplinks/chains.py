# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the place for the rules of the uplinks in a table of iptables or nftables: after the host's own decisions, and
before its default.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from .steps import MARK

# Each pattern has the syntax of iptables first, and then that of nftables.
# Rules for all packets, or for all new connections. The group is the chain to which one leads; without it, the rule
# drops.
FOR_ALL = re.compile(
    r"-A \S+ (?:-m (?:conntrack --ct|state --)state \S*NEW\S* )?(?:-m comment --comment \S+ )?"
    r"-[jg] (?:(?:DROP|REJECT|ufw6?-after-logging-forward)(?: |$)|(\S+)$)"
    r"|(?:(?:ct state (?:\S*new\S*|\{[^}]*\bnew\b[^}]*\}|vmap \{[^}]*\bnew :)|counter|log|prefix "
    r'""|(?:level|group|flags) \S+) )*'
    r"(?:(?:drop|reject)\b|(?:jump|goto) ([\w./-]+))"
)
# Rules that only log the default, or choose its reply for a protocol or up to a rate.
POLITE = re.compile(
    r"-A \S+ (?:(?:-[pm] \w+|--(?:limit|limit-burst|pkt-type|comment) \S+) )*-j (?:REJECT|LOG|NFLOG)\b"
    r"|(?:(?:(?:meta l4proto|ip protocol|ip6 nexthdr|meta pkttype|level|group|flags|prefix|comment) \S+|limit rate "
    r"\d+/\w+(?: burst \d+ packets)?|counter|log)(?: |$))+(?:reject\b|$)"
)
# the end of a chain after a goto returns too
RETURNS = re.compile(r" -j RETURN$|\breturn(?: |,|$)|(?: -g|\bgoto) ([^\s,]+)")
MAY_DROP = re.compile(r" -[jg] (?!(?:ACCEPT|LOG|NFLOG)\b)|\b(?:drop|reject|jump|goto|queue|vmap)\b")


class Table:
    """The rules of each chain, without their quoted texts. The kernel refuses loops of chains."""

    def __init__(self, chains: Mapping[str, Iterable[str]]) -> None:
        self._chains = {
            name: [MARK if MARK in rule else re.sub(r'"(?:\\.|[^"\\])*"', '""', rule) for rule in rules]
            for name, rules in chains.items()
        }

    def default(self, chain: str) -> int | None:
        """Return the index of the first rule that no new connection gets past."""
        return next((index for index, rule in enumerate(self._chains.get(chain, [])) if self._drops_all(rule)), None)

    def place(self, chain: str) -> tuple[str, int]:
        """Return a chain, and the index of the rule before which the uplinks are accepted: the first of those that make
        up the default.
        """
        rules = self._chains[chain]
        default = self.default(chain)
        end = len(rules) if default is None else default + 1
        for index in reversed(range(end)):
            if rules[index] == MARK:
                continue
            target = _target(rules[index])
            if target and self._has_default(target):
                inner, at = self.place(target)
                if inner != target or any(MAY_DROP.search(rule) for rule in self._chains[target][:at]):
                    if self._jumps_to(target) == 1:
                        return inner, at
                    if index != default:  # a final chain that several rules lead to is only their way to drop
                        break
            elif index != default and not POLITE.match(rules[index]):
                break
            end = index
        return chain, end

    def _jumps_to(self, chain: str) -> int:
        """Return how many rules lead to a chain."""
        count = 0
        for rules in self._chains.values():
            for rule in rules:
                if chain in re.findall(r"(?:-[jg]|jump|goto) ([^\s,]+)", rule):
                    count += 1
        return count

    def _drops_all(self, rule: str) -> bool:
        target = _target(rule)
        return self._is_final(target) if target else bool(FOR_ALL.match(rule))

    def _is_final(self, chain: str) -> bool:
        """Return whether no new connection returns from a chain."""
        end = self.default(chain)
        return end is not None and not self._returns(self._chains[chain][:end])

    def _has_default(self, chain: str) -> bool:
        """Return whether a chain ends with the default, or with a part of it."""
        if self._is_final(chain):
            return True
        rules = [rule for rule in self._chains.get(chain, []) if rule != MARK]
        if not rules or self._returns(rules):
            return False
        return bool(POLITE.match(rules[-1])) or self._has_default(_target(rules[-1]) or "")

    def _returns(self, rules: list[str]) -> bool:
        """Return whether one of the rules returns, itself or by a goto to a chain that is not final."""
        for rule in rules:
            for goto in RETURNS.findall(rule):
                if not goto or not self._is_final(goto):
                    return True
        return False


def _target(rule: str) -> str | None:
    """Return the chain to which a rule leads all new connections."""
    match = FOR_ALL.match(rule)
    if not match:
        return None
    return match[1] or match[2]
