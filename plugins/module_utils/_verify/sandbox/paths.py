# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask each question on each of its paths: with each combination of load balancer backends and ECMP routes."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping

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
    answers: list[list[ConversationResult]] = [[] for _question in range(count)]
    waiting: list[list[Choices]] = [[{}] for _question in range(count)]
    while any(waiting):
        pinned, taken = _take_compatible(waiting)
        for (number, choices), answer in zip(taken.items(), ask(pinned, list(taken))):
            answers[number].append(answer)
            waiting[number] += _other_paths(answer, choices, pinned)
            if len(answers[number]) + len(waiting[number]) > MOST:
                answers[number].append(ConversationResult(doubt=_TOO_MANY))
                waiting[number].clear()
    return answers


def _take_compatible(waiting: list[list[Choices]]) -> tuple[Choices, dict[int, Choices]]:
    """Remove at most one waiting path of each question, so that no two need different options of a group.

    Return the options of all these paths together, and each path by the number of its question.
    """
    pinned: dict[Group, int] = {}
    taken: dict[int, Choices] = {}
    for number, paths in enumerate(waiting):
        for choices in paths:
            if all(pinned.get(group, index) == index for group, index in choices.items()):
                paths.remove(choices)
                taken[number] = choices
                pinned.update(choices)
                break
    return pinned, taken


def _other_paths(answer: ConversationResult, choices: Choices, pinned: Choices) -> Iterator[Choices]:
    """Yield the paths that branch off at the groups which a packet has met without a choice of its own."""
    made = dict(choices)
    for group, options in answer.choices.items():
        if group in made:
            continue
        made[group] = pinned.get(group, 0)
        for index in range(options):
            if index != made[group]:
                yield {**made, group: index}
