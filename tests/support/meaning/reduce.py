# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reduce definitions for which the judge fails to small ones that still fail."""

from __future__ import annotations

from collections.abc import Callable

from ansible_collections.northbound.ovn.tests.support.meaning.network import Options
from ansible_collections.northbound.ovn.tests.support.meaning.places import places_in, without

_DEEPEST = 5  # a key of a rule: network, security_groups, group, rule, key


def reduced(definitions: list[Options], still_fails: Callable[[list[Options]], bool]) -> list[Options]:
    """Remove entries one at a time, the largest first, as long as the failure remains.

    :param still_fails: must return false for definitions that are not valid.
    """
    for depth in range(1, _DEEPEST + 1):
        places = [place for place in places_in(definitions) if len(place) == depth]
        for place in reversed(places):  # from the end, so that the indexes stay valid
            smaller = without(definitions, place)
            if still_fails(smaller):
                definitions = smaller
    return definitions
