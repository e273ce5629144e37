# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the playbooks capture and collect: what the file has, where it is, and how to read it."""

from __future__ import annotations

import os
import shlex
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import (
    DATABASES,
    HEALTH,
    HEALTH_TEXT,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.command import playbook

from .answers import failure_lines, playbook_command

Result = Mapping[str, Any]
_ENDS = {"size": " The file has reached ovn_capture_size.", "packets": " The file has reached ovn_capture_packets."}


class EvidenceFile(NamedTuple):
    """A capture or an archive.

    :param host: the host that keeps it, with its `address`; `None` for the controller.
    :param removed: the older files that have made room for it there.
    """

    path: str
    host: Optional[str] = None
    address: str = ""
    removed: Sequence[str] = ()

    @property
    def place(self) -> str:
        """The path with its host."""
        return f"{self.path} on {self.host}" if self.host else self.path

    @property
    def local_path(self) -> str:
        """The path for the user's commands, after `fetch_command`."""
        if self.host:
            return os.path.basename(self.path)
        return self.path

    @property
    def fetch_command(self) -> Optional[str]:
        """The command that copies the file into the user's directory, and keeps it private."""
        if not self.host:
            return None
        read = shlex.join(["ssh", self.address, shlex.join(["sudo", "cat", self.path])])
        return f"(umask 077; {read} > {shlex.quote(self.local_path)})"

    def fetch_lines(self) -> list[str]:
        """Return the lines about a file on a host."""
        lines = []
        if self.removed:
            lines.append(f"Removed the oldest files there: {few(self.removed)}.")
        if self.host:
            lines.append(f"Fetch it: {self.fetch_command}")
        return lines

    def to_artifact(self) -> dict[str, Optional[str]]:
        """Return the place for the next job of a workflow."""
        return {"host": self.host, "path": self.path, "fetch": self.fetch_command}


def has_failed(result: Result) -> bool:
    """Tell whether a task has failed, has timed out, or has not reached its host."""
    return bool(result.get("failed") or result.get("unreachable"))


def host_failure(host: str, result: Result) -> str:
    """Return why a task has failed, with the host to which it was delegated."""
    return f"{host}: {' '.join(failure_lines(result))}"


def capture_answer(
    settings: Result,
    host: str,
    ping: Result,
    captured: Result,
    kept: Result,
    hostvars: Mapping[str, Any],
    silent: Sequence[str],
) -> dict[str, Any]:
    """Return the answer of capture.

    :param settings: the result of the plan capture_settings.
    :param host: the chassis, on which the modules ping and packet_capture have run.
    :param kept: the loop of internal_evidence's `keep` step, which is skipped if the file stays on the controller.
    :param silent: the central hosts that do not respond.
    """
    if has_failed(ping):
        verdict = f"Nothing was captured: {host} has the port, but does not respond."
        return _failure(verdict, host_failure(host, ping), f"Check the site: {playbook_command('health')}")
    if has_failed(captured):
        return _failure("Nothing was captured.", host_failure(host, captured))
    interfaces = f"{', '.join(captured['interfaces'])} on {host}"
    if "packets" not in captured:  # check mode
        return {"lines": [f"Would capture the packets of {interfaces} into {captured['dest']}."]}
    file = _find_file(settings, kept, hostvars)
    if file is None:
        return _not_kept(kept)

    lines = [f"{file.place} has {captured['packets']} packets of {interfaces}.{_ENDS.get(captured['ended_by'], '')}"]
    if captured["error"]:
        lines.append(f"The capture has ended early: {captured['error']}")
    if captured["dropped"]:
        lines.append(f"{captured['dropped']} packets came too fast and are missing; narrow ovn_capture_filter.")
    if not captured["packets"]:
        lines.append("Reproduce the problem while the capture runs; ovn_capture_seconds gives you more time.")
    if silent:
        lines.append(f"These central hosts do not respond: {few(silent)}.")
    lines += file.fetch_lines()
    lines.append(f"Read it: tcpdump -nr {shlex.quote(file.local_path)}")
    return {"lines": lines, "artifacts": {"ovn_capture": file.to_artifact()}}


def collect_answer(settings: Result, archive: Result, kept: Result, hostvars: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answer of collect.

    :param settings: the result of the plan collect_settings.
    :param archive: the result of internal_evidence's `archive` step.
    :param kept: the loop of internal_evidence's `keep` step, which is skipped if the file stays on the controller.
    """
    if "amount" not in archive:  # check mode
        return {"lines": archive["notes"]}
    file = _find_file(settings, kept, hostvars)
    if file is None:
        return _not_kept(kept)

    lines = [f"{file.place} has {archive['amount']}.", *archive["notes"], *file.fetch_lines()]
    lines.append(f"List the files: unzip -p {shlex.quote(file.local_path)} contents.txt")
    archive_option = extra_vars(ovn_archive=file.local_path)
    missing = set(archive["missing"])
    if missing.isdisjoint([HEALTH, HEALTH_TEXT]):
        lines.append(f"Read the report: {playbook('health', *archive_option).line()}")
    if missing.isdisjoint(DATABASES.values()):
        command = playbook("explain", *archive_option, *extra_vars(ovn_explain_from="A", ovn_explain_to="B"))
        lines.append(f"Explain a connection from A to B: {command.line()}")
    return {"lines": lines, "artifacts": {"ovn_collect": file.to_artifact()}}


def _find_file(settings: Result, kept: Result, hostvars: Mapping[str, Any]) -> Optional[EvidenceFile]:
    """Return where the file is; `None` if it disappears with the job."""
    if not settings["moves_to_host"]:
        return EvidenceFile(settings["dest"])
    for attempt in kept["results"]:
        if "dest" in attempt:
            host = attempt["item"]
            address = str(hostvars[host].get("ansible_host", host))
            return EvidenceFile(attempt["dest"], host, address, attempt["removed"])
    return None


def _not_kept(kept: Result) -> dict[str, Any]:
    reasons = [host_failure(attempt["item"], attempt) for attempt in kept["results"]]
    return _failure(
        "No central host can keep the file, so it disappears with this job.",
        *(reasons or ["No central host responds."]),
        "Repair a central host and launch the job again, or run the playbook outside AWX.",
    )


def _failure(verdict: str, *details: str) -> dict[str, Any]:
    return {"lines": [verdict, *details], "failure": verdict}
