# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of the playbook health: details first, then the verdict with the most important findings."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import chain
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic, accepted_line
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import FEW, and_more, counted, few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, Terminal, playbook, run_lines

Block = list[str]  # lines that belong together
_BELOW_VERDICT = 12  # lines of findings that fit into the last screen, above the recap of five hosts
_IN_FAILURE = 17  # lines of findings and details; Ansible's error takes the rest
_IN_SUCCESS = 24


class ShownFinding(NamedTuple):
    """A problem or a warning. Its code can be empty."""

    code: str
    where: Sequence[str]
    text: str
    commands: Sequence[Command] = ()

    def lines(self, label: str, terminal: Terminal) -> Block:
        """Return the finding in one line, and its commands."""
        place = f"{few(self.where)}: " if self.where else ""
        text = " ".join(self.text.splitlines())
        code = f" [{self.code}]" if self.code else ""
        lines = [f"{label:<9}{place}{text}{code}", *run_lines(self.commands[:FEW], terminal)]
        if len(self.commands) > FEW:
            lines.append(f"{'':<9}{and_more(len(self.commands) - FEW)} commands, which the next run shows")
        return lines


class HealthSummary(NamedTuple):
    """What the answer shows of a report."""

    problems: Sequence[ShownFinding]
    warnings: Sequence[ShownFinding]
    unknown: Sequence[str]
    state: Sequence[str]
    risks: Sequence[str] = ()
    has_no_attached_workload: bool = False
    accepted: Sequence[Diagnostic] = ()

    def lines(self, terminal: Terminal) -> list[str]:
        """Return the answer without its next step. A failure does not list what works."""
        blocks = [problem.lines("PROBLEM", terminal) for problem in self.problems]
        blocks += [warning.lines("warning", terminal) for warning in self.warnings]
        blocks += [[f"unknown  {text}"] for text in self.unknown]
        if not self.problems:
            blocks += [[f"risk     {text}"] for text in self.risks]
        below = _first_blocks(blocks, _BELOW_VERDICT)
        if self.problems:
            shown = _first_blocks(blocks, _IN_FAILURE)
        else:
            blocks += [[f"ok       {text}"] for text in self.state]
            shown = _first_blocks(blocks, _IN_SUCCESS)
        lines = [*chain(*shown[len(below) :]), self._verdict(), *chain(*below)]
        if len(shown) < len(blocks):
            lines.append(f"more     {len(blocks) - len(shown)} more in the whole report: -e ovn_health_file=FILE")
        if self.accepted:
            lines.append(accepted_line(self.accepted))
        return lines

    def _verdict(self) -> str:
        counts = [counted(len(self.problems), "problem") if self.problems else "no problems"]
        if self.warnings:
            counts.append(counted(len(self.warnings), "warning"))
        if self.unknown:
            counts.append(f"{len(self.unknown)} unknown")
        if self.problems:
            return f"OVN is not healthy: {', '.join(counts)}."
        if self.has_no_attached_workload:
            return f"OVN is running, but no workload is attached: {', '.join(counts)}."
        if self.unknown:
            return f"OVN is healthy as far as it was checked: {', '.join(counts)}."
        return f"OVN is healthy: {', '.join(counts)} in what was checked."

    def next_step(self, terminal: Terminal) -> list[str]:
        """Return the end of the answer about a running site. A problem has its own remedy."""
        if self.problems:
            return []
        return [next_line(terminal)]


def next_line(terminal: Terminal) -> str:
    """Return what a health check cannot see, with the playbooks that can."""
    drift = playbook("drift").line(terminal)
    explain = playbook("explain", "-e", "ovn_explain_from=A", "-e", "ovn_explain_to=B").line(terminal)
    return (
        "next     Connections of workloads were not tested, nor whether parts of a network were deleted. "
        f"To compare with your documents: {drift}  To test a connection: {explain}"
    )


def _first_blocks(blocks: Sequence[Block], room: int) -> Sequence[Block]:
    for count, block in enumerate(blocks):
        room -= len(block)
        if room < 0:
            return blocks[:count]
    return list(blocks)
