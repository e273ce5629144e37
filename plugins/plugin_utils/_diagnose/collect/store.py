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
from collections.abc import Mapping
from typing import Any, NamedTuple, Optional

from ansible import constants
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import printable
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


def _directory() -> str:
    return os.path.join(constants.DEFAULT_LOCAL_TMP, "ovn-evidence")


def _path(host: str, database: Optional[str]) -> str:
    return os.path.join(_directory(), hashlib.sha256(json.dumps([database] if database else host).encode()).hexdigest())


def _line(text: object) -> str:
    return printable(" ".join(str(text).split())[:_REASON]).encode(errors="replace").decode()


def keep(host: str, database: Optional[str], result: Mapping[str, Any]) -> None:
    """Keep the result of the module evidence_fetch. Only the files that this collection knows are taken from it."""
    names = [DATABASES[database]] if database else NAMES

    def known(key: str) -> dict[str, str]:
        given = result.get(key)
        return {name: str(given[name]) for name in names if name in given} if isinstance(given, Mapping) else {}

    notes, missing = ({name: _line(text) for name, text in known(key).items()} for key in ("notes", "missing"))
    failure = _line(result.get("msg") or "the module has failed") if result.get("failed") else ""
    os.makedirs(_directory(), mode=0o700, exist_ok=True)
    with open(_path(host, database), "w", encoding="utf-8") as file:
        json.dump(Sent(host, known("files"), notes, missing, failure), file)


def kept(host: str, database: Optional[str] = None) -> Optional[Sent]:
    """Return what a host has sent about itself, or what the last host has sent of a database."""
    try:
        with open(_path(host, database), encoding="utf-8") as file:
            return Sent(*json.load(file))
    except (OSError, ValueError):
        return None


def clear() -> None:
    """Forget everything."""
    shutil.rmtree(_directory(), ignore_errors=True)
