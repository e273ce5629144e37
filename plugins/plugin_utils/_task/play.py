# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The play that runs a task, as one host sees it."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible.plugins.action import ActionBase

from .ansible_internals import play_strategy


class TaskSettings(Mapping[str, Any]):
    """The variables of a task, each evaluated when it is read. Unlike `hostvars`, they include those of the play."""

    def __init__(self, variables: Mapping[str, Any], evaluate: Callable[[Any], Any]) -> None:
        self._variables = variables
        self._evaluate = evaluate

    def __getitem__(self, name: str) -> Any:
        return self._evaluate(self._variables[name])

    def __contains__(self, name: object) -> bool:
        return name in self._variables

    def __iter__(self) -> Iterator[str]:
        return iter(self._variables)

    def __len__(self) -> int:
        return len(self._variables)


class Play(NamedTuple):
    """A host and its play.

    :param hosts: all hosts of the play; `batch` lists those that `serial` runs together with this one.
    :param settings: the variables that the host's tasks see.
    :param inventory: the variables of this host that other hosts see.
    """

    host: str
    hosts: Sequence[str]
    batch: Sequence[str]
    groups: Mapping[str, Sequence[str]]
    strategy: str
    settings: Mapping[str, Any]
    inventory: Mapping[str, Any]

    @classmethod
    def of_task(cls, action: ActionBase, variables: Mapping[str, Any]) -> Play:
        """Return the play of a running action."""
        host = variables["inventory_hostname"]
        return cls(
            host=host,
            hosts=variables["ansible_play_hosts"],
            batch=variables["ansible_play_batch"],
            groups=variables["groups"],
            strategy=play_strategy(action),
            settings=TaskSettings(variables, action._templar.template),
            inventory=variables["hostvars"][host],
        )

    def is_in(self, *groups: str) -> bool:
        """Return whether the host is in one of these groups."""
        return any(self.host in self.groups.get(group, ()) for group in groups)
