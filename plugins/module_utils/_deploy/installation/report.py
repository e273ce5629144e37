# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe the plan of a list for people: its diff, and why daemons restart."""

from __future__ import annotations

import os
import stat
from collections.abc import Mapping

from ..difference import Difference, DifferenceKind
from . import files
from .apply import new_content
from .model import ListedFile
from .plan import InstallationPlan

_LARGEST = 100_000  # bytes of a file whose content is shown


def diffs(plan: InstallationPlan, contents: Mapping[str, str]) -> list[dict[str, str]]:
    """Return the result `diff`. It reads the old files, so it comes before the changes."""
    result = []
    for file in plan.writes:
        result.append(_diff(file.path, _existing(file), _listed(file, contents)))
    for path in plan.removals:
        result.append(_diff(path, "present\n", "absent\n"))
    commands = [f"systemctl {change.verb} {change.unit}\n" for change in plan.stops + plan.unit_changes]
    if plan.unloaded:
        commands.insert(0, "systemctl daemon-reload\n")
    if commands:
        result.append(_diff("systemd", "", "".join(commands)))
    return result


def _diff(header: str, before: str, after: str) -> dict[str, str]:
    return {"before_header": header, "after_header": header, "before": before, "after": after}


def _existing(file: ListedFile) -> str:
    if not os.path.lexists(file.path):
        return ""
    status = os.lstat(file.path)
    owner = f"{status.st_uid}:{status.st_gid}"
    if stat.S_ISLNK(status.st_mode):
        return f"link to {os.readlink(file.path)}, owner {owner}\n"
    text = f"mode {stat.S_IMODE(status.st_mode):04o}, owner {owner}\n"
    if stat.S_ISREG(status.st_mode) and not files.has_content(file):
        text += _shown(files.content_of(file.path), file.secret, "old")
    return text


def _listed(file: ListedFile, contents: Mapping[str, str]) -> str:
    user, group = files.owner_ids(file) or (file.owner, file.group)
    if file.link:
        return f"link to {file.link}, owner {user}:{group}\n"
    text = f"mode {file.mode:04o}, owner {user}:{group}\n"
    if not files.has_content(file):
        text += _shown(new_content(file, contents), file.secret, "new")
    return text


def _shown(content: bytes, is_secret: bool, age: str) -> str:
    if is_secret or len(content) > _LARGEST or b"\0" in content:
        return f"({age} content, not shown)\n"
    return content.decode(errors="replace")


def restart_reason(reasons: list[Difference]) -> str:
    """Return the end of the sentence "The daemon restarts, since"."""
    details = " ".join(reason.detail for reason in reasons)
    if reasons[0].kind is DifferenceKind.UNIT_OUTDATED:
        return f"{details} is newer than its process"
    return f"these options are new or no longer set: {details}"
