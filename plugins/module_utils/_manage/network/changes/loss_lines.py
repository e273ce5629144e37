# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the line of a changed field or rule also belongs in the warning about losses. Pure."""

from __future__ import annotations

from typing import Any, NamedTuple

from ...._ovn.network.records import OFF
from ...._ovn.network.rule_records import RuleRecord

DEFAULT_IF_EMPTY = ("dhcp", "mtu", "port_security")
_CONNECTIONS = ("switch", "outside", "physical", "vlan", "backend_port")  # each new value ends the old connection
_SETTINGS = ("cidr", "gateway", "dns", "chassis")  # another value serves the same purpose


class SummaryLine(NamedTuple):
    """A line of the summary.

    :param is_loss: it removes something, or replaces an address, a connection or a rule's limit.
    """

    text: str
    is_loss: bool = False


def is_lost(field: str, old: Any, new: Any) -> bool:
    """Whether the change of a record's field takes something away."""
    if field in DEFAULT_IF_EMPTY:
        return bool(new == OFF)
    if field in _CONNECTIONS:
        return True
    if not isinstance(old, tuple):
        return not new
    if field in _SETTINGS:
        return set(new) < set(old)
    return not set(old) <= set(new)


def is_rule_lost(old: RuleRecord, new: RuleRecord) -> bool:
    """Whether the edit of a rule's key takes something away. In an allow rule, other ports or more addresses do not."""
    if old.without_remarks() == new.without_remarks():
        return False
    if old.denies:
        return True
    has_other_ports = bool(old.ports and new.ports) and old.ports != new.ports
    has_more_ends = bool(old.ends) and old.ends < new.ends
    return not has_other_ports and not has_more_ends
