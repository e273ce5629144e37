# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where in a Git repository the document of an owner's last change has come from. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

_HASH = re.compile("([0-9a-f]{40}|[0-9a-f]{64})?")


class Source(NamedTuple):
    """A version of an owner's directory.

    :param content: a hash of its files, which survives a rebase. It is empty if templates make the files mean more.
    :param base: the last commit before that content which has changed the directory, if there is one.
    :param checkout: a hash of the host and the path of the checkout, if the directory had uncommitted edits.
    :param change: the id of the change in the journal.
    """

    commit: str
    content: str = ""
    base: str = ""
    checkout: str = ""
    user: str = ""
    change: str = ""

    @classmethod
    def parse(cls, fields: Mapping[str, Any]) -> Optional[Source]:
        """Return a source; `None` if it is not valid. Its commits become arguments of Git."""
        source = cls(*(str(fields.get(name, "")) for name in cls._fields))
        is_valid = source.commit and _HASH.fullmatch(source.commit) and _HASH.fullmatch(source.base)
        return source if is_valid else None
