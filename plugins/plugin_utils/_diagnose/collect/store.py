# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep what hosts have sent until the archive is written.

It is too large for variables, and Ansible removes the directory when the run ends.
"""

from __future__ import annotations

import hashlib
import json
import os
import shutil
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import DATABASES
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.catalog import NAMES

_REASON = 300  # characters


class Sent(NamedTuple):
    """What a host has sent, by the names of the files, or the reason for its `failure`."""

    host: str
    files: dict[str, str]
    notes: dict[str, str]
    missing: dict[str, str]
    failure: str


def _line(text: object) -> str:
    return printable(" ".join(str(text).split())[:_REASON]).encode(errors="replace").decode()


def _known(given: object, names: Iterable[str]) -> dict[str, str]:
    """Return the texts with these names in a part of a module's result, whatever type it has."""
    if not isinstance(given, Mapping):
        return {}
    return {name: str(given[name]) for name in names if name in given}


class SentFiles:
    """What the hosts have sent in this run.

    :param run_directory: the temporary directory of the run on the controller.
    """

    def __init__(self, run_directory: str) -> None:
        self._directory = os.path.join(run_directory, "ovn-evidence")

    def keep(self, host: str, database: Optional[str], result: Mapping[str, Any]) -> None:
        """Keep the result of the internal_evidence module, but only the files that this collection knows."""
        names = [DATABASES[database]] if database else NAMES
        failure = ""
        if result.get("failed"):
            failure = _line(result.get("msg") or "the module has failed")
        sent = Sent(
            host=host,
            files=_known(result.get("files"), names),
            notes={name: _line(text) for name, text in _known(result.get("notes"), names).items()},
            missing={name: _line(text) for name, text in _known(result.get("missing"), names).items()},
            failure=failure,
        )
        os.makedirs(self._directory, mode=0o700, exist_ok=True)
        with open(self._path(host, database), "w", encoding="utf-8") as file:
            json.dump(sent, file)

    def kept(self, host: str, database: Optional[str] = None) -> Optional[Sent]:
        """Return what a host has sent about itself, or what the last host has sent of a database."""
        try:
            with open(self._path(host, database), encoding="utf-8") as file:
                return Sent(*json.load(file))
        except (OSError, ValueError):
            return None

    def clear(self) -> None:
        """Forget everything."""
        shutil.rmtree(self._directory, ignore_errors=True)

    def _path(self, host: str, database: Optional[str]) -> str:
        key = json.dumps([database] if database else host)  # a host can have the name of a database
        return os.path.join(self._directory, hashlib.sha256(key.encode()).hexdigest())
