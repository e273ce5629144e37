# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Open the archive of `collect` that the variable ovn_archive names, in place of a site."""

from __future__ import annotations

import os
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import (
    DATABASES,
    HEALTH,
    HEALTH_TEXT,
    TableOfContents,
    read_contents,
    read_health,
)


def archived_health(file: object) -> dict[str, Any]:
    """Return the health report of an archive, and the line that tells its origin."""
    path = _absolute(file)
    try:
        contents = read_contents(path, needed=[HEALTH, HEALTH_TEXT])
        report = read_health(path)
    except InvalidValue as e:
        return _refused(e)
    return {**_accepted(path, contents), "report": report}


def archived_databases(file: object) -> dict[str, Any]:
    """Return the path for the option `archive` of modules, and the line that tells the origin of their answer."""
    path = _absolute(file)
    try:
        contents = read_contents(path, needed=DATABASES.values())
    except InvalidValue as e:
        return _refused(e)
    return {**_accepted(path, contents), "outdated": [warning.text for warning in contents.warnings]}


def _absolute(file: object) -> str:
    """Begin a relative path in the user's directory. A module would begin it in that of the playbook."""
    return os.path.abspath(os.path.expanduser(str(file)))


def _accepted(path: str, contents: TableOfContents) -> dict[str, Any]:
    origin = f"This is the state at {contents.time}, from the archive {path}. No host was contacted."
    return {"refusals": [], "path": path, "time": contents.time, "origin": origin}


def _refused(error: InvalidValue) -> dict[str, Any]:
    return {"refusals": [f"ovn_archive: {error.explanation}"]}
