# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect findings, and group them: a thousand chassis with the same problem are one finding."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace
from enum import Enum
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.codes import STOP
from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic, accepted_line
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few, printable
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import Command, Terminal
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Fault

from .risks import Risk, risk_texts
from .summary import next_line

# In a message or remedy, this stands for the host or port of the finding, or for the word NAME if it has several.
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
    LOAD_BALANCERS = "load balancers"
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

    :param diagnostic: its object is the host, chassis, router or port; empty for the whole site.
    :param is_cause: whether other findings can follow from it, so that it comes first.
    :param commands: they repair it.
    """

    severity: Severity
    about: About
    diagnostic: Diagnostic
    is_cause: bool
    commands: Sequence[Command]

    @property
    def where(self) -> str:
        """The place."""
        return self.diagnostic.object

    def named(self, name: str) -> Diagnostic:
        """Return the diagnostic with a name in place of `PLACEHOLDER`."""
        message = self.diagnostic.message.replace(PLACEHOLDER, name)
        return self.diagnostic._replace(message=message, remedy=self.diagnostic.remedy.replace(PLACEHOLDER, name))

    def to_result(self) -> dict[str, str]:
        """Return the finding as an element of `diagnostics`."""
        diagnostic = self.named(self.where)
        remedy = _with_commands(diagnostic.remedy, self.commands)
        return {**diagnostic._replace(remedy=remedy).to_result(), "severity": self.severity.value}


def _with_commands(prose: str, commands: Sequence[Command]) -> str:
    lines = dict.fromkeys(command.line() for command in commands)
    return printable(f"{prose} Run {'; '.join(lines)}".lstrip()) if lines else prose


class FindingGroup(NamedTuple):
    """The findings with the same code and sentences.

    :param text: `prose`, followed by the commands.
    """

    code: str
    about: About
    where: list[str]
    text: str
    is_cause: bool
    prose: str
    commands: Sequence[Command]

    @classmethod
    def of(cls, findings: list[HealthFinding]) -> FindingGroup:
        """Join findings that differ only in their place."""
        places = list(dict.fromkeys(finding.where for finding in findings if finding.where))
        diagnostic = findings[0].named(places[0] if len(places) == 1 else "NAME")
        prose = diagnostic._replace(object="").text
        commands: list[Command] = []
        for finding in findings:
            commands += [command.at(finding.where) for command in finding.commands]
        text = _with_commands(prose, [command for finding in findings for command in finding.commands])
        is_cause = any(finding.is_cause for finding in findings)
        return cls(diagnostic.code, findings[0].about, places, text, is_cause, prose, list(dict.fromkeys(commands)))

    @property
    def line(self) -> str:
        """The places, the prose and the code. The commands come last, so that they can be copied."""
        return Diagnostic(self.code, few(self.where), self.prose).line + self.text.removeprefix(self.prose)

    def to_result(self) -> dict[str, Any]:
        """Return the group as an element of `problems` or `warnings`."""
        return {"code": self.code, "about": self.about.value, "where": self.where, "text": self.text}


@dataclass
class HealthReport:
    """What the steps have found.

    :param state: what works.
    :param unknown: what could not be checked.
    :param accepted: the findings that the user has accepted.
    :param failed_hosts: the hosts on which a task has failed.
    """

    state: list[str] = field(default_factory=list)
    unknown: list[str] = field(default_factory=list)
    findings: list[HealthFinding] = field(default_factory=list)
    accepted: list[Diagnostic] = field(default_factory=list)
    risks: list[Risk] = field(default_factory=list)
    has_no_attached_workload: bool = False
    failed_hosts: set[str] = field(default_factory=set)

    def add(
        self,
        severity: Severity,
        code: str,
        about: About,
        text: str,
        where: str | None = None,
        *,
        remedy: str = "",
        cause: bool = False,
        commands: Sequence[Command] = (),
    ) -> None:
        """Add a finding; see `HealthFinding`."""
        diagnostic = Diagnostic(code, where or "", text, remedy)
        self.findings.append(HealthFinding(severity, about, diagnostic, cause, commands))

    def problem(
        self,
        code: str,
        about: About,
        text: str,
        where: str | None = None,
        *,
        remedy: str = "",
        cause: bool = False,
        commands: Sequence[Command] = (),
    ) -> None:
        """Add a problem."""
        self.add(Severity.PROBLEM, code, about, text, where, remedy=remedy, cause=cause, commands=commands)

    def warning(
        self,
        code: str,
        about: About,
        text: str,
        where: str | None = None,
        *,
        remedy: str = "",
        commands: Sequence[Command] = (),
    ) -> None:
        """Add a warning."""
        self.add(Severity.WARNING, code, about, text, where, remedy=remedy, commands=commands)

    def fault(self, severity: Severity, about: About, fault: Fault, where: str, *, cause: bool = False) -> None:
        """Add a fault, which has its own code, remedy and commands."""
        diagnostic = replace(fault, commands=()).diagnostic(where)
        self.findings.append(HealthFinding(severity, about, diagnostic, cause, fault.commands))

    def accept(self, is_accepted: Callable[[Diagnostic], bool]) -> None:
        """Move the accepted findings out of the report. A problem can be accepted only if its level is `stop`."""
        remaining = []
        for finding in self.findings:
            is_acceptable = finding.severity is Severity.WARNING or finding.diagnostic.code in STOP
            if is_acceptable and is_accepted(finding.diagnostic):
                self.accepted.append(finding.diagnostic)
            else:
                remaining.append(finding)
        self.findings = remaining

    def groups(self, severity: Severity) -> list[FindingGroup]:
        """Return the findings of one severity: first the causes, and otherwise in the order of the steps."""
        alike: dict[tuple[About, Diagnostic], list[HealthFinding]] = {}
        for finding in self.findings:
            if finding.severity is severity:
                alike.setdefault((finding.about, finding.diagnostic._replace(object="")), []).append(finding)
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
        if self.accepted:
            lines.append(accepted_line(self.accepted))
        return {
            "healthy": not problems,
            "problems": [group.to_result() for group in problems],
            "warnings": [group.to_result() for group in warnings],
            "diagnostics": [finding.to_result() for finding in self.findings],
            "risks": [risk.to_result() for risk in dict.fromkeys(self.risks)],
            "state": self.state,
            "unknown": self.unknown,
            "lines": [*lines, next_line(terminal or Terminal())],
        }
