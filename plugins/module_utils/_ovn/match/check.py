# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check whether OVN accepts a match."""

from __future__ import annotations

from typing import Optional

from .lexer import TEMPLATE
from .parser import KnownSets, MatchError, Parser
from .tree import Expression

__all__ = ["Expression", "KnownSets", "MatchError", "check"]


def check(text: str, names: Optional[KnownSets] = None, release: str = "") -> Optional[Expression]:
    """Parse a match; return `None` if it contains template variables, which only a chassis can expand.

    :param names: the existing address sets and port groups; by default, any name is accepted.
    :param release: OVN's release, for example `25.03`; by default, the fields of all known releases are accepted.
    :raises MatchError: OVN would reject the match.
    """
    parser = Parser(text, names, release)
    if any(token.kind == TEMPLATE for token in parser.tokens):
        return None
    return parser.parse()
