# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the report of `explain` for people."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any, Optional

from ...._base.text import printable
from ...._ovn.command import Terminal, run_lines
from ...._ovn.fault import Fault, Trait
from ..ends.cluster_names import MARK, with_names

Ports = Sequence[Mapping[str, Any]]  # as the module port_binding_info returns them


def for_platform(fault: Fault, ports: Ports) -> Fault:
    """Return a fault without commands that change the Northbound, if a platform owns the ports and would undo that."""
    if not any(map(_is_of_platform, ports)):
        return fault
    return replace(fault, commands=tuple(command for command in fault.commands if command.words[0] != "ovn-nbctl"))


def _is_of_platform(port: Mapping[str, Any]) -> bool:
    keys = port["external_ids"]
    return MARK in keys or "neutron:port_name" in keys or port["logical_port"].startswith("incus-net")


class Summary:
    """The lines of a report: the verdict, and strings with labels.

    :param ports: those of the path. In sentences, pods and nodes stand for them.
    """

    def __init__(self, headline: str, ports: Ports, terminal: Optional[Terminal] = None) -> None:
        self.lines: list[str] = []
        self._ports = ports
        self._terminal = terminal
        self._add_sentence(headline)

    def add(self, label: str, text: str) -> None:
        """Add a string, unless it is empty."""
        if text:
            self._add_sentence(f"{label:<8} {text}")

    def add_cause(self, cause: Fault) -> None:
        """Add the cause with its evidence and its remedy."""
        is_place = cause.code.has(Trait.ONLY_A_PLACE)
        self.add("Where" if is_place else "Cause", cause.text)
        self.add("Seen", cause.seen)
        self.add("Try" if is_place else "Do", cause.remedy)
        self._add_commands(cause)

    def add_fault(self, fault: Fault) -> None:
        """Add a fault that is not the cause."""
        evidence = f"{fault.seen.rstrip('.')}." if fault.seen else ""
        self.add("Fault", " ".join(filter(None, (fault.text, evidence, fault.remedy))))
        self._add_commands(fault)

    def _add_sentence(self, line: str) -> None:
        self.lines += with_names([printable(" ".join(line.splitlines()))], self._ports)

    def _add_commands(self, fault: Fault) -> None:
        lines = run_lines(fault.commands, self._terminal)
        if all(line in self.lines for line in lines):  # another fault has the same remedy
            return
        # With a control character in a name, the screen would show another command.
        if all(line.isprintable() for line in lines):
            self.lines += lines
