# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect findings, and group them: a thousand chassis with the same problem are one finding."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import few, printable
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, Terminal
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

from .risks import Risk, risk_texts
from .summary import next_line

# The report replaces this in a text by the host or port of the finding, or by the word NAME if it has several.
PLACEHOLDER = "\0"


class Severity(Enum):
    """Only problems make the playbook fail."""

    PROBLEM = "problem"
    WARNING = "warning"


class About(Enum):
    """The subject of a finding. The values are part of the report."""

    ADDRESSES = "addresses"
    BGP = "bgp"
    CERTIFICATES = "certificates"
    CHASSIS = "chassis"
    CLOCKS = "clocks"
    DAEMONS = "daemons"
    DATABASES = "databases"
    DISKS = "disks"
    FIREWALLS = "firewalls"
    HOSTS = "hosts"
    INTERFACES = "interfaces"
    KUBERNETES = "kubernetes"
    MTU = "mtu"
    OVN_IC = "ovn-ic"
    OVN_NORTHD = "ovn-northd"
    PORTS = "ports"
    RELEASES = "releases"
    ROUTERS = "routers"
    RULES = "rules"
    TUNNELS = "tunnels"


class HealthFinding(NamedTuple):
    """A problem or warning of one place.

    :param what: a fault with a code, or else a text.
    :param where: the host, chassis, router or port; `None` for the whole site.
    :param is_cause: whether other findings can follow from it, so that it comes first.
    :param commands: they repair it.
    """

    severity: Severity
    about: About
    what: Fault | str
    where: Optional[str]
    is_cause: bool
    commands: Sequence[Command]

    @property
    def prose(self) -> str:
        """The sentences for the reader."""
        if isinstance(self.what, Fault):
            return " ".join(filter(None, (self.what.text, self.what.seen, self.what.remedy)))
        return self.what


class FindingGroup(NamedTuple):
    """The findings with the same subject and sentences.

    :param text: `prose`, followed by the commands.
    """

    about: About
    where: list[str]
    text: str
    is_cause: bool
    prose: str
    commands: Sequence[Command]

    @classmethod
    def of(cls, findings: list[HealthFinding]) -> FindingGroup:
        """Join findings that differ only in their place."""
        places = list(dict.fromkeys(finding.where for finding in findings if finding.where is not None))
        name = places[0] if len(places) == 1 else "NAME"
        prose = printable(findings[0].prose.replace(PLACEHOLDER, name))
        commands: list[Command] = []
        for finding in findings:
            commands += [command.at(finding.where or "") for command in finding.commands]
        own_lines = dict.fromkeys(command.line() for finding in findings for command in finding.commands)
        text = printable(f"{prose} Run {'; '.join(own_lines)}") if own_lines else prose
        is_cause = any(finding.is_cause for finding in findings)
        return cls(findings[0].about, places, text, is_cause, prose, list(dict.fromkeys(commands)))

    @property
    def line(self) -> str:
        """The text after its places."""
        return f"{few(self.where)}: {self.text}" if self.where else self.text

    def to_result(self) -> dict[str, Any]:
        """Return the group as an element of `problems` or `warnings`."""
        return {"about": self.about.value, "where": self.where, "text": self.text}


@dataclass
class HealthReport:
    """What the steps have found.

    :param state: what works.
    :param unknown: what could not be checked.
    :param failed_hosts: the hosts on which a task has failed.
    """

    state: list[str] = field(default_factory=list)
    unknown: list[str] = field(default_factory=list)
    findings: list[HealthFinding] = field(default_factory=list)
    risks: list[Risk] = field(default_factory=list)
    has_no_attached_workload: bool = False
    failed_hosts: set[str] = field(default_factory=set)

    def add(
        self,
        severity: Severity,
        about: About,
        what: Fault | str,
        where: str | None = None,
        *,
        cause: bool = False,
        commands: Sequence[Command] = (),
    ) -> None:
        """Add a finding; see `HealthFinding`. A fault has its own commands."""
        if isinstance(what, Fault):
            commands = what.commands
        self.findings.append(HealthFinding(severity, about, what, where, cause, commands))

    def problem(
        self,
        about: About,
        what: Fault | str,
        where: str | None = None,
        *,
        cause: bool = False,
        commands: Sequence[Command] = (),
    ) -> None:
        """Add a problem."""
        self.add(Severity.PROBLEM, about, what, where, cause=cause, commands=commands)

    def warning(
        self, about: About, what: Fault | str, where: str | None = None, *, commands: Sequence[Command] = ()
    ) -> None:
        """Add a warning."""
        self.add(Severity.WARNING, about, what, where, commands=commands)

    def groups(self, severity: Severity) -> list[FindingGroup]:
        """Return the findings of one severity: first the causes, and otherwise in the order of the steps."""
        alike: dict[tuple[About, str], list[HealthFinding]] = {}
        for finding in self.findings:
            if finding.severity is severity:
                alike.setdefault((finding.about, finding.prose), []).append(finding)
        groups = [FindingGroup.of(findings) for findings in alike.values()]
        return sorted(groups, key=lambda group: not group.is_cause)

    def result(self, terminal: Optional[Terminal] = None) -> dict[str, Any]:
        """Return the report as data, and in `lines` as text."""
        problems = self.groups(Severity.PROBLEM)
        warnings = self.groups(Severity.WARNING)
        lines = [f"ok       {line}" for line in self.state]
        lines += [f"risk     {line}" for line in risk_texts(self.risks)]
        lines += [f"unknown  {line}" for line in self.unknown]
        lines += [f"PROBLEM  {group.line}" for group in problems]
        lines += [f"warning  {group.line}" for group in warnings]
        return {
            "healthy": not problems,
            "problems": [group.to_result() for group in problems],
            "warnings": [group.to_result() for group in warnings],
            "risks": [risk.to_result() for risk in dict.fromkeys(self.risks)],
            "state": self.state,
            "unknown": self.unknown,
            "lines": [*lines, next_line(terminal or Terminal())],
        }
