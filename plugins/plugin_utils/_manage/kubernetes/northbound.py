# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller's connection to the Northbound: its lock, the leases that are stored there, and the changes."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import TransactionFailed
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.changes import uuids_in
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Client, Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import Connection, Tls
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.apply import DocumentSource, apply_source
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.diff import count
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.kinds import ROOTS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.record import Record
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.history.request import ChangeRequest
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.journal import Journal
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.ownership.options import Ownership
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.read import all_rows, native_rows
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import OWNER_KEY

from .addresses import Leases, ip_of
from .difference import difference
from .document import RELEASED, Document
from .settings import OWNER, Unusable

_LOCK = "ovn_kubernetes"
_OWN = ("external_ids", "includes", ["map", [[OWNER_KEY, OWNER]]])


class LockedNorthbound(Client):
    """A client whose transactions fail unless it has the lock.

    The controller beside the leader takes the lock from the others. So the loss of a host only stops the cluster for an
    election, and not until the server has noticed that a connection is dead.

    :param local: the remote of the server on this host.
    """

    def __init__(self, remotes: list[str], tls: Optional[Tls] = None, local: str = "") -> None:
        super().__init__("OVN_Northbound", remotes, tls)
        self._local = local
        self._latest: Optional[str] = None  # the last change of any controller that this one knows
        self._written: Optional[Document] = None

    def _inspect(self, connection: Connection, deadline: float) -> None:
        super()._inspect(connection, deadline)
        connection.call("steal" if connection.server.numeric == self._local else "lock", [_LOCK], deadline)

    def transact(self, operations: list[dict[str, Any]]) -> list[dict[str, Any]]:
        return super().transact([{"op": "assert", "lock": _LOCK}, *operations])[1:]

    def is_active(self) -> bool:
        """Whether this controller has the lock. Each server has its own locks, so only that of the leader counts."""
        question = Select("Database", (("name", "==", self.database),), ("leader",)).operation()
        is_leader = False
        try:
            is_leader = self._connected().call("transact", ["_Server", question], self.deadline)[0]["rows"][0]["leader"]
        finally:
            if not is_leader:
                self.close()
        try:
            self.transact([])
        except TransactionFailed:
            return False
        return True

    def is_known(self) -> bool:
        """Whether the last change of the cluster's rows is the known one.

        Otherwise, another controller was active, or a backup was restored.
        """
        return Journal(self).latest(OWNER) == self._latest

    def load(self, cluster: str) -> Leases:
        """Return the stored leases, unless they are those of another cluster."""
        self._latest = Journal(self).latest(OWNER)
        self._written = None
        ports, sets = native_rows(
            self,
            Select("Logical_Switch_Port", (_OWN,), ("name", "port_security")),
            Select("Address_Set", (_OWN, ("name", "==", RELEASED)), ("addresses", "external_ids")),
        )
        used = {}
        for port in ports:
            for word in " ".join(port["port_security"]).split():
                if ip_of(word):
                    used[port["name"]] = word
        if used and sets and sets[0]["external_ids"].get("cluster", cluster) != cluster:
            remedy = (
                "check ovn_kubernetes_kubeconfig. If that cluster is gone, run: "
                f"ovn-nbctl destroy Address_Set {RELEASED}"
            )
            raise Unusable(f"the Northbound has {len(used)} pods of another cluster; {remedy}")
        return Leases(used, frozenset(sets[0]["addresses"] if sets else ()))

    def write(self, document: Document, whole: bool = False) -> Mapping[str, Mapping[str, int]]:
        """Apply what differs from the previous document in one transaction, and return the numbers of changed rows.

        :param whole: compare all rows, which repairs the changes of others.
        """
        if whole or self._written is None:
            part = document
            ownership = Ownership(OWNER, prune=True, limit="100%", exact=True, derived=True)
        else:
            part, reduced = difference(self._written, document)
            ownership = Ownership(OWNER, prune=bool(reduced), derived=True, among=self._below(reduced))
        if not part and not ownership.prune:
            return {}
        problems = Problems()
        record = Record(ChangeRequest(task=OWNER, user=OWNER))
        rows = nodes(part, problems)
        problems.raise_if_any()

        def source() -> DocumentSource:
            journal = Journal(self)
            if journal.latest(OWNER) not in (self._latest, record.id):
                raise Unusable(
                    "another controller or a restore has changed the rows of the cluster; reading them again"
                )
            return DocumentSource(
                rows, ownership, journal.set_latest(OWNER, self._latest, alone=True) if self._latest else [], journal
            )

        changes = apply_source(self, source, record=record).changes
        if changes:
            self._latest = record.id
        self._written = document
        return count(changes)

    def _below(self, roots: Sequence[tuple[str, str]]) -> frozenset[str]:
        """Return the uuids of some rows of root tables, and of the rows below them."""
        selects = []
        for table, name in roots:
            kind = ROOTS[table]
            columns = [branch.column for branch in kind.branches.values() if branch.parent]
            selects.append(Select(kind.entity.table, (("name", "==", name),), ("_uuid", *columns)))
        uuids: set[str] = set()
        for row in all_rows(self, *selects):
            for value in row.values():
                uuids.update(uuids_in(value))
        return frozenset(uuids)
