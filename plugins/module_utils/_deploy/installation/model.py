# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The list of a role, as the controller sends it to a host: each source is replaced with its checksum."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from enum import Enum
from typing import Any, NamedTuple, Optional

from ..._base.errors import TaskError


class InstallationFailed(TaskError):
    """A file cannot be written, or systemd refuses a command."""

    code = "installation_failed"


class Removal(Enum):
    """When a part is removed from a host."""

    UNWANTED = "unwanted"
    WITH_ROLE = "with_role"
    NEVER = "never"


class ListedFile(NamedTuple):
    """A regular file, a directory or a symbolic link. Without an owner or group, it has those of this process.

    :param other_owner: a user who may own it instead, with any group.
    """

    path: str
    mode: int = 0o644
    owner: str = ""
    group: str = ""
    checksum: str = ""
    link: str = ""
    directory: bool = False
    secret: bool = False
    restart: bool = True
    other_owner: str = ""

    @property
    def has_source(self) -> bool:
        """False if another task writes the file."""
        return bool(self.checksum or self.link or self.directory)


class ListedUnit(NamedTuple):
    """A systemd unit. A state that is `None` is left as it is."""

    name: str
    running: Optional[bool] = True
    enabled: Optional[bool] = True
    masked: Optional[bool] = None
    on_change: str = "restart"
    may_retry: bool = False
    command: Sequence[str] = ()


class ListPart(NamedTuple):
    """Packages, files and units that come and go together. docs/development/change-a-role.md describes the fields."""

    name: str
    wanted: bool = True
    also_if_exists: Sequence[str] = ()
    removal: Removal = Removal.UNWANTED
    packages: Sequence[str] = ()
    files: Sequence[ListedFile] = ()
    leftovers: Sequence[str] = ()
    needs: Sequence[str] = ()
    watches: Sequence[str] = ()
    services: Sequence[ListedUnit] = ()
    daemons: Sequence[ListedUnit] = ()


class RoleList(NamedTuple):
    """All that a role puts on a host."""

    name: str
    parts: Sequence[ListPart] = ()

    def files_needed_by(self, part: ListPart) -> list[ListedFile]:
        """Return the files that the units of a part read when they start."""
        files = list(part.files)
        for other in self.parts:
            if other.name in part.needs:
                files += other.files
        return [file for file in files if file.restart and not file.directory]


def parse_list(data: Mapping[str, Any]) -> RoleList:
    """Return the list in the options of a module. The controller has checked it."""
    return RoleList(data["name"], [_parse_part(part) for part in data["parts"]])


def _parse_part(data: Mapping[str, Any]) -> ListPart:
    return ListPart(**data)._replace(
        removal=Removal(data.get("removal", Removal.UNWANTED)),
        files=[ListedFile(**file) for file in data.get("files", ())],
        services=[ListedUnit(**unit) for unit in data.get("services", ())],
        daemons=[ListedUnit(**unit) for unit in data.get("daemons", ())],
    )
