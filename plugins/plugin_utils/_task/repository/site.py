# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The calls of modules with which the playbooks apply and drift reach the databases of a site."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from typing import Any, NamedTuple, Protocol

from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import failure_lines

Result = dict[str, Any]


class CentralHost(Protocol):
    """The host that runs the modules, and the screen."""

    def call(self, module: str, options: Mapping[str, Any], check: bool = False, diff: bool = False) -> Result:
        """Run a module of the collection. A failure is a result too.

        :raises HostLost: the host is unreachable.
        """

    def say(self, line: str) -> None:
        """Print a line at once."""


class HostLost(Exception):
    """The connection to the central host has ended."""


class StepFailed(Exception):
    """A run cannot continue. `lines` tell why."""

    def __init__(self, lines: Sequence[str]) -> None:
        super().__init__("\n".join(lines))
        self.lines = list(lines)


def succeeded(result: Result) -> Result:
    """Return the result of a module or plan.

    :raises StepFailed: the module has failed, or the plan has refusals.
    """
    if result.get("failed"):
        raise StepFailed(failure_lines(result))
    if result.get("refusals"):
        raise StepFailed(result["refusals"])
    return result


class RunAnswer(NamedTuple):
    """The end of a run, as playbooks/tasks/answer.yml takes it, and whether the run counts as a change."""

    lines: list[str]
    failure: str = ""
    changed: bool = False
    artifacts: Mapping[str, str] = {}


@dataclass(frozen=True)
class DocumentSite:
    """A site, and the documents for it.

    :param run: the result of the plan `document_settings`.
    :param documents: JSON texts by owner. A module gets such a text faster than a dictionary.
    :param networks: the owners whose documents are short forms.
    :param defaults: by module, the options of all its calls.
    """

    host: CentralHost
    run: Mapping[str, Any]
    documents: Mapping[str, str]
    networks: Sequence[str]
    defaults: Mapping[str, Mapping[str, Any]]

    @property
    def owners(self) -> list[str]:
        """The owners of this run, in their order."""
        return list(self.run["owners"])

    def call(self, module: str, *, check: bool = False, diff: bool = False, **options: Any) -> Result:
        """Run a module. An option that is `None` is not passed."""
        return self.host.call(module, self._options(module, options), check, diff)

    def compare(self, owner: str, diff: bool = False, **options: Any) -> Result:
        """Return the change that the document of an owner would make."""
        return {**self._converge(owner, options, check=True, diff=diff), "item": owner}

    def write(self, owner: str, diff: bool, **options: Any) -> Result:
        """Apply the document of an owner."""
        return {**self._converge(owner, options, check=False, diff=diff), "owner": owner}

    def _converge(self, owner: str, options: Mapping[str, Any], check: bool, diff: bool) -> Result:
        if owner in self.networks:
            task_options = self._options("network", {**options, "expected_peers": self._consenting_to(owner)})
            return self.host.call("network", {**self._short_forms[owner], **task_options}, check, diff)
        document = self.documents[owner]
        return self.call("topology", check=check, diff=diff, owner=owner, document=document, exact=True, **options)

    @cached_property
    def _short_forms(self) -> dict[str, Result]:
        return {owner: json.loads(self.documents[owner]) for owner in self.networks}

    def _consenting_to(self, owner: str) -> list[str]:
        """Return the networks of this run that have an owner in `peers`. The module refuses an invalid `peers`."""
        consenting = []
        for name, network in self._short_forms.items():
            peers = network.get("peers")
            if network.get("state") != "absent" and isinstance(peers, Mapping) and owner in peers:
                consenting.append(name)
        return consenting

    def _options(self, module: str, options: Mapping[str, Any]) -> dict[str, Any]:
        given = {name: value for name, value in options.items() if value is not None}
        return {**self.defaults[module], **given}
