# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The cases of the comparison: commands of ovn-nbctl, and the module calls with the same effect."""

from __future__ import annotations

import re
import shlex
import subprocess
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from functools import cache
from typing import Any

from ansible_collections.northbound.ovn.tests.support.programs import program_of, suites
from ansible_collections.northbound.ovn.tests.support.rpc import Row

Tables = dict[str, list[Row]]


@dataclass(frozen=True)
class Call:
    """A module and its options."""

    module: str
    args: dict[str, Any]


def call(module: str, **args: Any) -> Call:
    """Return a call with these options."""
    return Call(module, args)


@dataclass(frozen=True)
class Difference:
    """A case in which a module and ovn-nbctl write different rows, or the module would change the rows of ovn-nbctl.

    :param words: the difference and its reason.
    :param convert: changes the rows of ovn-nbctl, in the form of the protocol, to those of the module.
    :param rewrites: the module changes the rows of ovn-nbctl.
    :param apart: the module does not recognize the row of ovn-nbctl, and creates another one.
    """

    words: str
    convert: Callable[[Tables], None] | None = None
    rewrites: bool = False
    apart: bool = False


@dataclass(frozen=True)
class Case:
    """A comparison.

    :param command: the command line; as with the tool itself, `--` separates several commands.
    :param calls: the module calls with the same effect.
    :param given: command lines that prepare both databases.
    :param since: the first release that supports the arguments. The releases with the commands and options are
        detected.
    :param differs: the name of a difference.
    :param note: a remark for the guide, although the rows are the same.
    :param tool: the tool of the command.
    """

    command: str
    calls: tuple[Call, ...]
    given: tuple[str, ...] = ()
    since: str = ""
    differs: str = ""
    note: str = ""
    tool: str = "ovn-nbctl"

    def __str__(self) -> str:
        """Return the name of the case in reports."""
        return self.command

    def releases(self) -> Iterator[str]:
        """Return the releases whose tool supports all commands and options."""
        for release, suite in suites().items():
            known = commands_of(suite, self.tool)
            if release >= self.since and all(
                name in known and options <= known[name] for name, options in used(self.command)
            ):
                yield release


@dataclass(frozen=True)
class Family:
    """The cases for one kind of object.

    :param shown: whether the guide lists their commands.
    """

    title: str
    cases: tuple[Case, ...]
    shown: bool = True


@dataclass(frozen=True)
class Elsewhere:
    """Commands or options without a corresponding module call.

    :param words: the alternative, or the reason why there is none.
    :param options: only these options; by default, the commands with all their options.
    """

    commands: tuple[str, ...]
    words: str
    options: frozenset[str] = field(default_factory=frozenset)
    tool: str = "ovn-nbctl"


def used(line: str) -> Iterator[tuple[str, set[str]]]:
    """Return the commands of a command line with their options, without values: `--bfd` for `--bfd=UUID`."""
    words: list[str] = []
    for word in [*shlex.split(line), "--"]:
        if word != "--":
            words.append(word)
            continue
        options = {re.match("--[a-z-]+", option)[0] for option in words if option.startswith("--")}  # type: ignore[index]
        command, *dummy = (word for word in words if not word.startswith("--"))
        yield command, options
        words = []


@cache
def commands_of(suite: str, tool: str) -> dict[str, set[str]]:
    """Return every command of a release's tool with its options, from the help of the tool."""
    listing = subprocess.run([program_of(suite, tool), "--commands"], capture_output=True, text=True, check=True).stdout
    commands = {}
    for line in listing.splitlines():
        options, name, _arguments = line.split(",", 2)
        commands[name] = set(re.findall(r"\[(--[a-z-]+)", options))
    return commands
