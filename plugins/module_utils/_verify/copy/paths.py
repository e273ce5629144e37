# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask each question on each of its paths: with each backend of a load balancer and each route of ECMP, also in
combination.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .bridge import MOST_BUCKETS
from .conversation import ConversationResult
from .flow_reports import Group

Choices = Mapping[Group, int]  # the index of the option of each group
MOST = MOST_BUCKETS  # paths of one question; a larger group cannot be pinned
_TOO_MANY = f"load balancers and ECMP routes give the packets more than {MOST} paths"


def explore(
    count: int, ask: Callable[[Choices, list[int]], list[ConversationResult]]
) -> list[list[ConversationResult]]:
    """Return the answers of each question, one for each path.

    :param count: the number of questions.
    :param ask: answers some questions, while groups use the given options, or else their first one.
    """
    found: list[list[ConversationResult]] = [[] for dummy in range(count)]
    waiting: list[list[Choices]] = [[{}] for dummy in range(count)]
    while any(waiting):
        shared: dict[Group, int] = {}
        taken: dict[int, Choices] = {}
        for number, some in enumerate(waiting):
            fitting = next(
                (
                    choices
                    for choices in some
                    if all(shared.get(group, index) == index for group, index in choices.items())
                ),
                None,
            )
            if fitting is not None:
                some.remove(fitting)
                taken[number] = fitting
                shared.update(fitting)
        for (number, choices), answer in zip(taken.items(), ask(shared, list(taken))):
            found[number].append(answer)
            made = dict(choices)
            for group, options in answer.choices.items():
                if group not in made:
                    made[group] = shared.get(group, 0)
                    waiting[number] += [{**made, group: index} for index in range(options) if index != made[group]]
            if len(found[number]) + len(waiting[number]) > MOST:
                found[number].append(ConversationResult(doubt=_TOO_MANY))
                waiting[number].clear()
    return found
