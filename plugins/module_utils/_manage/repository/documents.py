# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The documents of a run: network definitions, topology documents and backups."""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._ovn.match.task import Matches
from ..network.allocation.chassis import ChassisNetworks
from ..network.apply import Guards, apply_network
from ..network.definition.model import DesiredNetwork
from ..topology.apply import TopologyOutcome
from ..topology.history.record import Record
from .parsed import ParsedDocument


@dataclass
class OwnerChange:
    """The plan for one owner.

    :param peer_warnings: the `warnings` that a change of a peer can make obsolete.
    :param is_staged: it has operations, if only to record its repository.
    """

    record: Record
    outcome: TopologyOutcome
    warnings: list[Diagnostic]
    peer_warnings: list[Diagnostic] = field(default_factory=list)
    is_staged: bool = False


class OwnerDocument(ABC):
    """The desired state of one owner."""

    owner: str
    undone: Optional[str] = None  # the id of the change that it rolls back

    @abstractmethod
    def apply(self, client: Client, record: Record, check: bool = False) -> OwnerChange:
        """Make the owner's rows match the document."""

    @abstractmethod
    def depends_on(self, owners: Collection[str]) -> bool:
        """Whether a later change of these owners can invalidate the document's plan."""


class NetworkDocument(OwnerDocument):
    """A network definition."""

    def __init__(self, network: DesiredNetwork, chassis: Optional[Sequence[ChassisNetworks]], guards: Guards) -> None:
        self.owner = network.name
        self._network = network
        self._chassis = chassis
        self._guards = guards

    def apply(self, client: Client, record: Record, check: bool = False) -> OwnerChange:
        """Apply it as the `network` module does."""
        applied = apply_network(client, self._network, self._chassis, self._guards, record, check=check)
        warnings = [*applied.warnings, *applied.losses]
        return OwnerChange(record, applied.outcome, warnings, applied.peer_warnings)

    def depends_on(self, owners: Collection[str]) -> bool:
        """It depends on its peers, and its `document` key can refer to anyone's rows."""
        return any(self._network.document or owner in self._network.peers for owner in owners)


class TopologyDocument(OwnerDocument):
    """A topology document, or the backup of the change `undone`."""

    def __init__(self, owner: str, content: Any, guards: Guards, undone: Optional[str] = None) -> None:
        self.owner = owner
        self.undone = undone
        options = {
            "owner": owner,
            "exact": True,
            "prune": True,
            "prune_limit": guards.limit,
            "managed_elsewhere": guards.elsewhere,
            "only_own": guards.only_own,
        }
        self._document = ParsedDocument(content, options, None if undone else Matches())

    def apply(self, client: Client, record: Record, check: bool = False) -> OwnerChange:
        """Apply it as the `topology` module does with `exact`."""
        warnings = self._document.match_warnings(client)
        outcome = self._document.apply(client, record=record, check=check)
        return OwnerChange(record, outcome, [*warnings, *outcome.warnings])

    def depends_on(self, owners: Collection[str]) -> bool:
        """It can refer to anyone's rows. A backup is restored only once."""
        return bool(owners) and not self.undone
