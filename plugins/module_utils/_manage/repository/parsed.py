# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check a topology document or a backup, and apply it with all its warnings."""

from __future__ import annotations

from collections.abc import Mapping
from functools import partial
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..._base.ovsdb.client import Client
from ..._ovn.match.task import Matches
from ..topology.apply import DocumentSource, TopologyOutcome, apply_source
from ..topology.checks.ignored_values import match_warnings
from ..topology.document.nodes import Problems, nodes
from ..topology.ownership.options import ownership_of


class ParsedDocument:
    """A valid document.

    :param options: the `topology` module's options for `ownership_of`.
    :param matches: collects its match expressions; `None` leaves them unchecked.
    """

    def __init__(self, document: Any, options: Mapping[str, Any], matches: Optional[Matches]) -> None:
        self._document = document
        self._options = options
        self._matches = matches
        self._source = self._parse(document, matches)

    def _parse(self, document: Any, matches: Optional[Matches] = None) -> DocumentSource:
        problems = Problems(matches)
        rows = nodes(document, problems)
        problems.raise_if_any()
        return DocumentSource(rows, ownership_of(self._options, document, problems))

    def match_warnings(self, client: Client) -> list[Diagnostic]:
        """Return the warnings about match expressions."""
        if not self._matches:
            return []
        warnings = match_warnings(client, self._source.nodes, self._matches)
        has_wrong_set = any(warning.code == "match_address_set_type" for warning in warnings)
        if has_wrong_set and not self._source.ownership.restored:
            from ..topology.checks.group_sets import suspect_wrong_sets

            suspect_wrong_sets(client, self._source.nodes)
        return warnings

    def apply(self, client: Client, **options: Any) -> TopologyOutcome:
        """Apply the document, with the options of `apply_source`."""
        outcome = apply_source(client, partial(self._current_source, client), **options)
        rows = self._source.nodes
        if any(row.kind.entity.table == "Logical_Router" for row in rows):
            from ..topology.checks.spoofing import spoofing_warnings  # other documents need not compile it

            outcome.warnings += spoofing_warnings(rows)
        return outcome

    def _current_source(self, client: Client) -> DocumentSource:
        ownership = self._source.ownership
        if not (ownership.restored and ownership.owner and ownership.exact):
            return self._source

        from ..network.restore_peer_links import with_current_links

        return with_current_links(client, ownership.owner, self._document, self._parse) or self._source
