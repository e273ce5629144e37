# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the match expressions of a document with fields that the server's release lacks."""

from __future__ import annotations

import re
from collections.abc import Iterable

from ..._base.errors import SchemaMismatch
from ..._ovn.match.task import matches_in
from .document import Node
from .noncanonical import SuspectValue

_STRING = re.compile('"[^"]*"')


def doubt_fields(roots: Iterable[Node], errors: Iterable[SchemaMismatch]) -> None:
    """Add each match with one of the fields to the suspects of its row, so that only an existing row can have it."""
    for error in errors:
        field = re.compile(rf"(?<![\w.]){re.escape(error.object or '')}(?![\w.])")
        message = error.message[error.message.index("the field ") :]
        for node in (node for root in roots for node in root.walk()):
            for option, column in node.kind.options.items():
                for key, text in matches_in(column, node.desired.columns.get(column.name) or {}):
                    if text and field.search(_STRING.sub("", text)):
                        node.suspects = [
                            *node.suspects,
                            SuspectValue(option, message, column.name, text, key or None, written_key=key),
                        ]
