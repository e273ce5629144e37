# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files with the backups of an owner, on the host that runs the module."""

from __future__ import annotations

import hashlib
import json
import os
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import Any, Optional
from urllib.parse import quote

from ...._base.disk import create_private, sync_directory
from ...._base.errors import InvalidValue
from ...._base.untrusted_files import trusted_users
from ..ownership.journal import CHANGE_ID, SiteId


class BackupFailed(InvalidValue):
    """The directory of the backups cannot be used."""


class Backups:
    """One directory for each owner, with one file for each change.

    Its name has the id of the change, and a hash of the site.

    :param keep: the number of files to keep; 0 keeps all.
    """

    def __init__(self, directory: str, owner: str, keep: int) -> None:
        if keep < 0:
            raise InvalidValue(f"{keep} must not be negative; 0 keeps all backups", option="backup_keep")
        self.owner = owner
        self.top = Path(os.path.realpath(directory))
        self.directory = self.top / quote(owner, safe="").replace(".", "%2E")
        self._keep = keep

    def check(self) -> None:
        """Fail unless the directory can be trusted."""
        with self._explained():
            self._refuse_shared()

    def check_writable(self) -> None:
        """Fail if a backup cannot be written, without creating anything."""
        self.check()
        nearest = next(path for path in (self.directory, *self.directory.parents) if path.exists())
        if not nearest.is_dir() or not os.access(nearest, os.W_OK | os.X_OK):
            raise BackupFailed(f"cannot write to {nearest}", option="backup_dir", remedy="choose another directory")

    def find(self, change: str) -> Optional[Path]:
        """Return the file with the rows before a change, if this host has it. Its name need not have a site."""
        return next(self.directory.glob(f"{change}*.json"), None)

    def write(self, change: str, site: SiteId, document: dict[str, Any]) -> Path:
        """Store a backup, and return its file. It is on the disk, whole, before the change is written."""
        new = self.directory / f"{change}.new"
        path = self.directory / f"{change}.{_hash_of(site)}.json"
        with self._explained():
            for directory in (*reversed(self.directory.parents), self.directory):
                directory.mkdir(mode=0o700, exist_ok=True)
            self._refuse_shared()
            try:
                with create_private(str(new)) as file:
                    file.write(json.dumps(document).encode() + b"\n")
                    file.flush()
                    os.fsync(file.fileno())
                new.replace(path)
            finally:
                new.unlink(missing_ok=True)
            sync_directory(str(self.directory))
        return path

    def remove_old(self, newest: Path) -> None:
        """Remove the oldest files of the site to which the newest one belongs."""
        if not self._keep:
            return
        ending = "".join(newest.suffixes[-2:])
        others = []
        for path in sorted(self.directory.glob(f"*{ending}")):
            if CHANGE_ID.fullmatch(path.name.removesuffix(ending)) and path != newest:
                others.append(path)
        surplus = max(0, len(others) + 1 - self._keep)
        for path in others[:surplus]:
            discard(path)

    def _refuse_shared(self) -> None:
        """Refuse a directory in which another user could replace a backup, which a rollback would apply."""
        trusted = trusted_users()
        for directory in (self.directory, *self.directory.parents):
            with suppress(FileNotFoundError):
                status = directory.lstat()
                is_sticky = status.st_mode & stat.S_ISVTX and directory != self.directory
                other_group_can_write = status.st_mode & stat.S_IWGRP and status.st_gid != os.getegid()
                others_can_write = status.st_mode & stat.S_IWOTH or other_group_can_write
                if status.st_uid not in trusted or (others_can_write and not is_sticky):
                    raise BackupFailed(
                        f"other users can write to {directory}",
                        option="backup_dir",
                        remedy="choose another directory, or change its owner and mode",
                    )

    @contextmanager
    def _explained(self) -> Iterator[None]:
        try:
            yield
        except OSError as e:
            raise BackupFailed(f"cannot write to {self.directory}: {e.strerror}", option="backup_dir") from e


def discard(path: Path) -> None:
    """Remove a backup, if possible."""
    with suppress(OSError):
        path.unlink()


def _hash_of(site: SiteId) -> str:
    return hashlib.sha256(json.dumps(site).encode()).hexdigest()[:8]
