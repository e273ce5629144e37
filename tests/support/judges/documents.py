# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply documents to real daemons, and find what the daemons complain about although the task did not."""

from __future__ import annotations

import contextlib
import copy
import re
import time
from collections import Counter
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.generators.document_coverage import reached
from ansible_collections.northbound.ovn.tests.support.generators.documents import paths_in
from ansible_collections.northbound.ovn.tests.support.judges.daemon_complaints import TOLD, is_finding, kind_of
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import Daemon, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.samples.every_table_document import (
    CHASSIS,
    NETWORK,
    PHYSICAL_NETWORK,
    PLUGGED,
)

Document = dict[str, Any]
_COMPLAINT = re.compile(r"\|(?:WARN|ERR|EMER)\||assertion .* failed")
_UUID = "[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f-]{22}"
# of an option, a column or a protocol
_NAME = re.compile(r"[\w-]*(?:[a-z]_[a-z]|[a-z][A-Z0-9]|[A-Z][a-zA-Z]*[0-9]|[a-z]-[a-z]|[A-Z]{3})[\w-]*")
_NOT_A_WORD = re.compile("[^a-z]")
_PATIENCE = 30  # seconds


class Log:
    """The warnings and errors in the output of a daemon."""

    def __init__(self, daemon: Daemon, control: Path) -> None:
        self.daemon = daemon
        self.control = control
        self.call("vlog/disable-rate-limit")
        self._read = daemon.output.stat().st_size

    def call(self, command: str) -> None:
        """Send a command to the daemon."""
        with Rpc(self.control) as rpc:
            rpc.call(command)

    def news(self) -> list[str]:
        """Return the complaints since the last call."""
        with self.daemon.output.open("rb") as output:
            output.seek(self._read)
            text = output.read()
        whole = text[: text.rfind(b"\n") + 1]
        self._read += len(whole)
        lines = [
            line.split("|", 2)[-1] for line in whole.decode(errors="replace").splitlines() if _COMPLAINT.search(line)
        ]
        return [f"{self.daemon.name}: {line}" for line in lines]


class Judge:
    """The daemons of one release, with one chassis.

    :ivar applied: the number of applied documents.
    :ivar reached: what they contained.
    :ivar told: the warnings of the tasks since the last cleaning.
    """

    def __init__(self, directory: Path, release: str) -> None:
        self.directory = directory
        self.release = release
        self.applied = 0
        self.reached = Counter[str]()
        self.told: list[str] = []
        self._given: set[str] = set()
        self._starts = 0
        self._start()
        self.network = self._accept(NETWORK)[0]
        self.clean()

    def _start(self) -> None:
        self._starts += 1
        self._ended = False  # whether the end of a daemon has been reported
        directory = self.directory / str(self._starts)
        directory.mkdir()
        self.site = Site(directory, self.release)
        chassis = self.site.add(CHASSIS, suites()[self.release])
        chassis.ovs.ctl(
            "add-br",
            "br-ex",
            "--",
            "set",
            "Open_vSwitch",
            ".",
            f"external_ids:ovn-bridge-mappings={PHYSICAL_NETWORK}:br-ex",
        )
        for port in PLUGGED:
            self.site.plug(CHASSIS, port)
        (controller,) = chassis.directory.glob("ovn-controller.*.ctl")
        self.logs = [
            Log(self.site.northd, directory / "northd.ctl"),
            Log(chassis.controller, controller),
            Log(self.site.nb.daemon, self.site.nb.control),
            Log(self.site.sb.daemon, self.site.sb.control),
        ]
        self.site.settle("hv")
        self._options = self.site.nb.row("NB_Global")["options"]

    def _apply(self, document: Document, wait: str) -> Result:
        nb, sb = self.site.nb, self.site.sb
        args = {
            "remotes": nb.remotes,
            "sb_remotes": sb.remotes,
            "wait": wait,
            "timeout": _PATIENCE,
            "owner": "judge",
            "prune": True,
            "document": document,
        }
        result = run_module("topology", args, diff=False, fails=None, warnings=True)
        if result.get("failure", {}).get("code") != "stopped":
            return result
        self.told += warning_texts(result)
        args["accept_warnings"] = [record["code"] for record in result["diagnostics"]]
        return run_module("topology", args, diff=False, fails=None, warnings=True)

    def _accept(self, document: Document) -> tuple[Document, Result]:
        """Apply a document without its parts that the module refuses."""
        document = copy.deepcopy(document)
        while True:
            result = self._apply(document, "hv")
            refused = (result.get("failure") or {}).get("details") if result.get("failed") else None
            if not refused or not _remove(document, refused):
                return document, result

    @property
    def _running(self) -> bool:
        return all(log.daemon.code is None for log in self.logs)

    def _news(self) -> list[str]:
        """Return the complaints of all daemons. If one has ended, only its last words count."""
        found = [line for log in self.logs for line in log.news()]
        if self._running:
            return [line for line in found if is_finding(line) and not self._is_told(line)]
        ended = [log.daemon for log in self.logs if log.daemon.code is not None]
        last = [line for line in found if " failed in " in line] or [
            f"{daemon.name} has ended with code {daemon.code}" for daemon in ended if not self._ended
        ]
        self._ended = True
        return [line for line in last if is_finding(line)]

    def _complaints(self, document: Document, result: Result) -> list[str]:
        """Return what a task did not tell: complaints of the daemons, and whether they still follow."""
        self._given |= _texts(document)
        self.told += warning_texts(result)
        late = self._late()
        if any("crashes if the removed variables are created again" in warning for warning in self.told):
            self.logs[1].call("inc-engine/recompute")  # as after a restart
        return [*self._news(), *late]

    def _is_told(self, line: str) -> bool:
        """Return whether a warning of a task has a value of a document or a name of OVN in common with a complaint."""
        if "transaction error" in line:
            return False  # this stops more than the row
        if any(
            re.search(pattern, line) and words in warning for pattern, words in TOLD.items() for warning in self.told
        ):
            return True
        text = re.sub(_UUID, "", line.split("|", 2)[-1])
        common = {*_NAME.findall(text), *(value for value in self._given if _has(text, value))}
        return any(
            _has(warning, value if _NOT_A_WORD.search(value) else f'"{value}"')
            for value in common
            for warning in self.told
        )

    def _late(self) -> list[str]:
        """Wait until the Southbound and the chassis have processed the Northbound, and return a complaint if they do
        not.
        """
        nb, sb = self.site.nb, self.site.sb
        nb.transact({"op": "mutate", "table": "NB_Global", "where": [], "mutations": [["nb_cfg", "+=", 1]]})
        row = nb.row("NB_Global")
        wanted = row["nb_cfg"]
        reports = dict(row["options"][1]).get("enable_chassis_nb_cfg_update") != "false"

        def cfg() -> list[int]:
            row = nb.row("NB_Global")
            counters = [row["sb_cfg"], sb.row("SB_Global")["nb_cfg"]]
            if reports:
                counters.append(row["hv_cfg"])
            return counters

        try:
            wait_for(lambda: set(cfg()) == {wanted} or not self._running, "", _PATIENCE)
        except TimeoutError:
            return [f"late: sb_cfg, nb_cfg of the Southbound, and hv_cfg are {cfg()} instead of {wanted}"]
        return []

    def clean(self) -> list[str]:
        """Remove all rows, and return the complaints about that. Restart the daemons if they do not recover."""
        nb = self.site.nb
        deletions = [
            {"op": "delete", "table": table, "where": []} for table in nb.schema["tables"] if table != "NB_Global"
        ]
        columns = {"name": "", "ipsec": False, "external_ids": ["map", []], "options": self._options}
        change = {"op": "update", "table": "NB_Global", "where": [], "row": columns}
        nb.transact(*deletions, change)
        late = self._late()
        found = [*self._news(), *late]
        if self._running and not late:
            self.logs[1].call("inc-engine/recompute")  # so that the next document does not depend on earlier ones
        else:
            self.site.stop()
            self._start()
        return found

    def judge(
        self, versions: Sequence[Document], *, repair: bool = False, wait: str = "hv"
    ) -> tuple[list[Document], list[str]]:
        """Apply versions of a document one after another to an empty database.

        Return the accepted versions, and the complaints.

        :param repair: leave out what the module refuses.
        :param wait: what the task waits for; without it, there are fewer warnings, but a daemon that has ended costs no
            time.
        """
        accepted, found = [], []
        self.told, self._given = [], set()
        for version in versions:
            document, result = self._accept(version) if repair else (version, self._apply(version, wait))
            if not result.get("failed"):
                self.applied += 1
                self.reached.update(reached(document))
            accepted.append(document)
            found += self._complaints(document, result)
            if not self._running:
                break
        return accepted, [*found, *self.clean()]

    def smallest(self, versions: Sequence[Document], complaint: str, seconds: float = 90) -> list[Document]:
        """Return the smallest versions that still cause a complaint of the same kind.

        This removes many values at once while possible.
        """
        wanted, until = kind_of(complaint), time.monotonic() + seconds
        wait = "hv" if "|" in complaint else "none"
        small: Any = list(versions)
        while time.monotonic() < until and (shorter := self._shorter(small, wanted, wait, until)) != small:
            small = shorter
        return list(small)

    def _shorter(self, versions: Any, wanted: str, wait: str, until: float) -> Any:
        small = copy.deepcopy(versions)
        for depth in range(1, 9):
            paths = [path for path in paths_in(small) if len(path) == depth]
            size = len(paths)
            while size and time.monotonic() < until:
                for start in range(0, len(paths), size):
                    shorter = copy.deepcopy(small)
                    for path in paths[start : start + size]:
                        _put(shorter, path, None)
                    if shorter != small and any(
                        kind_of(line) == wanted for line in self.judge(_without_none(shorter), wait=wait)[1]
                    ):
                        small = shorter
                size //= 2
        return _without_none(small)

    def stop(self) -> None:
        """Stop all daemons."""
        self.site.stop()


def _get(value: Any, path: Sequence[Any]) -> Any:
    for step in path:
        value = value[step]
    return value


def _put(value: Any, path: Sequence[Any], new: Any) -> None:
    _get(value, path[:-1])[path[-1]] = new


def _without_none(value: Any) -> Any:
    """Return the value without the elements that have been replaced by `None`."""
    if isinstance(value, dict):
        return {key: _without_none(inner) for key, inner in value.items() if inner is not None}
    return [_without_none(inner) for inner in value if inner is not None] if isinstance(value, list) else value


def _has(text: str, value: str) -> bool:
    """Return whether a string contains a value that is not a part of a longer one."""
    return value in text and re.search(rf"(?<![\w.]){re.escape(value)}(?![\w.])", text) is not None


def _texts(value: Any) -> set[str]:
    """Return the strings in a document without the names of rows, since a row can have several faults."""
    if isinstance(value, dict):
        return set().union(*(_texts(inner) for key, inner in value.items() if key != "name"))
    if isinstance(value, list):
        return set().union(*map(_texts, value))
    return {str(value)} - {"", "router"} if not isinstance(value, (bool, int)) else set()


def _remove(document: Document, refused: str) -> bool:
    """Remove the rows and options that a list of errors names, and return whether there were any."""
    shorter = copy.deepcopy(document)
    for line in refused.splitlines():
        place, _sep, text = line.partition(": ")
        path = [int(step) if step.isdigit() else step for step in re.findall(r"[^.\[\]]+", place)]
        with contextlib.suppress(LookupError, TypeError):
            for step in text.split(": ")[:2]:  # the option of a row, and the key of a map
                inner = _get(shorter, path)
                if isinstance(inner, dict) and step in inner:
                    path.append(step)
            _put(shorter, path, None)
    shorter = _without_none(shorter)
    if shorter == document:
        return False
    document.clear()
    document.update(shorter)
    return True
