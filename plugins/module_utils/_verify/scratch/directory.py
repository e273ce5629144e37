# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The private directory of a scratch site. A mark tells it from directories that the role must not touch."""

from __future__ import annotations

import fcntl
import os
import shutil
import stat
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from ..._base.errors import InvalidValue
from ..._base.untrusted_files import trusted_users

_MARK = "northbound.ovn-scratch"
_OPTION = "ovn_scratch_dir"


class ScratchDirectory:
    """A directory that is missing, empty, or marked as a scratch site of the current user.

    :raises InvalidValue: it is none of these, or its path is unsuitable.
    """

    def __init__(self, path: str) -> None:
        if not path or "," in path or not path.isprintable():
            raise InvalidValue(
                f"{path!r} cannot be used for sockets", option=_OPTION, remedy="use a path without commas"
            )
        self.path = Path(path).resolve()
        if os.geteuid() == 0:
            self._refuse_shared_parents()
        self._refuse_foreign()

    @property
    def is_site(self) -> bool:
        """Whether the directory has the mark."""
        return (self.path / _MARK).is_file()

    @property
    def mark(self) -> str:
        """The path of the mark, which exists as long as the site does."""
        return str(self.path / _MARK)

    @contextmanager
    def locked(self) -> Iterator[None]:
        """Create the directory if it is missing, and keep other runs out of it."""
        while True:
            self.path.mkdir(mode=0o700, parents=True, exist_ok=True)
            descriptor = os.open(self.path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
            try:
                self._refuse_foreign()
                fcntl.flock(descriptor, fcntl.LOCK_EX)
                if os.fstat(descriptor).st_nlink:  # another run can have removed it in the meantime
                    os.fchmod(descriptor, 0o700)
                    self._refuse_foreign()
                    Path(self.mark).touch(0o600)
                    yield
                    return
            finally:
                os.close(descriptor)

    def remove(self) -> None:
        """Remove the directory. The mark goes last, so that an interrupted removal can continue."""
        for entry in self.path.iterdir():
            if entry.is_dir() and not entry.is_symlink():
                shutil.rmtree(entry)
            elif entry.name != _MARK:
                entry.unlink()
        os.unlink(self.mark)
        self.path.rmdir()

    def _refuse_foreign(self) -> None:
        with suppress(FileNotFoundError):
            if self.path.stat().st_uid != os.geteuid():
                raise self._unsuitable("belongs to another user")
            if not self.path.is_dir():
                raise self._unsuitable("is not a directory")
            names = os.listdir(self.path)
            if names and _MARK not in names:
                raise self._unsuitable("contains other files, and is not a scratch site")

    def _refuse_shared_parents(self) -> None:
        for parent in filter(Path.exists, self.path.parents):
            status = parent.stat()
            is_shared = status.st_mode & (stat.S_IWGRP | stat.S_IWOTH) and not status.st_mode & stat.S_ISVTX
            if is_shared or status.st_uid not in trusted_users():
                raise self._unsuitable(f"is unsafe for root, because another user can change {parent}")

    def _unsuitable(self, problem: str) -> InvalidValue:
        return InvalidValue(f"{self.path} {problem}", option=_OPTION, remedy="choose a new directory")
