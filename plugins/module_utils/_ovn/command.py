# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A command that repairs a fault, and where to run it."""

from __future__ import annotations

import shlex
from collections.abc import Mapping, Sequence
from enum import Enum
from typing import Any, NamedTuple, Optional


class RunsOn(Enum):
    """Where a command runs. The values are part of results."""

    HOST = "host"
    CENTRAL = "central"
    CONTROLLER = "controller"


class Terminal(NamedTuple):
    """What only the Ansible run knows about the places of commands.

    :param central: a central host that responds.
    :param hosts: the names in the inventory, by chassis.
    :param run_options: the inventory, login and vault options of the run.
    """

    central: Optional[str] = None
    hosts: Mapping[str, str] = {}
    run_options: Sequence[str] = ()


class Command(NamedTuple):
    """A command without placeholders. On hosts, it needs root.

    :param host: for `RunsOn.HOST`, a host or chassis; `None` in the report of a chassis about itself.
    """

    runs_on: RunsOn
    words: tuple[str, ...]
    host: Optional[str] = None

    def at(self, host: str) -> Command:
        """Return the command with the name of the host that has reported it about itself."""
        if self.runs_on is RunsOn.HOST and self.host is None:
            return self._replace(host=host)
        return self

    def line(self, terminal: Optional[Terminal] = None) -> str:
        """Return the command for a shell, after `on HOST: ` unless it runs where the reader is."""
        terminal = terminal or Terminal()
        if self.runs_on is RunsOn.CONTROLLER:
            return shlex.join([self.words[0], *terminal.run_options, *self.words[1:]])
        text = shlex.join(self.words)
        if self.runs_on is RunsOn.CENTRAL:
            return f"on {terminal.central or 'a central host'}: {text}"
        if self.host is None:
            return text
        return f"on {terminal.hosts.get(self.host, self.host)}: {text}"

    def to_result(self) -> dict[str, Any]:
        """Return the command as an element of the result `commands`."""
        return {"runs_on": self.runs_on.value, "host": self.host, "argv": list(self.words)}

    @classmethod
    def from_result(cls, result: Mapping[str, Any]) -> Command:
        """Return the command for an element of the result `commands`."""
        return cls(RunsOn(result["runs_on"]), tuple(result["argv"]), result["host"])


def on_host(*words: str, host: Optional[str] = None) -> Command:
    """Return a command for one host; by default for the chassis that reports the fault."""
    return Command(RunsOn.HOST, words, host)


def nbctl(*words: str) -> Command:
    """Return a command that changes the Northbound from any central host."""
    return Command(RunsOn.CENTRAL, ("ovn-nbctl", "--no-leader-only", *words))


def sbctl(*words: str) -> Command:
    """Return a command that changes the Southbound from any central host."""
    return Command(RunsOn.CENTRAL, ("ovn-sbctl", "--no-leader-only", *words))


def playbook(name: str, *arguments: str) -> Command:
    """Return the command for a playbook of the collection."""
    return Command(RunsOn.CONTROLLER, ("ansible-playbook", f"northbound.ovn.{name}", *arguments))


def commands_in(result: Mapping[str, Any]) -> tuple[Command, ...]:
    """Return the commands of a fault in a result."""
    return tuple(Command.from_result(command) for command in result["commands"])


def run_lines(commands: Sequence[Command], terminal: Optional[Terminal] = None) -> list[str]:
    """Return the lines of an answer for commands."""
    return [f"{'Run':<9}{command.line(terminal)}" for command in commands]
