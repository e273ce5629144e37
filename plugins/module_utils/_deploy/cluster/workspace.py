# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Directories for unfinished files.

They are beside the finished ones, because a file can be renamed only within a file system.
"""

from __future__ import annotations

import fcntl
import os
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress

_PREFIXES = (".making-", ".replacing-")


@contextmanager
def workspace(directory: str, prefix: str) -> Iterator[str]:
    """Create a directory, and remove it afterwards. The lock on it tells other programs that it is in use.

    On some distributions, the data directory belongs to the user of the daemons. The returned path leads to the new
    directory even if that user replaces it.
    """
    directory = os.path.realpath(directory)  # users may link it to another disk
    with _locked(directory):
        work = tempfile.mkdtemp(prefix=prefix, dir=directory)
        descriptor = _lock(work)
    try:
        if os.fstat(descriptor).st_uid != os.geteuid():
            raise OSError(f"{work} was replaced by another user")
        yield f"/proc/{os.getpid()}/fd/{descriptor}"
    finally:
        shutil.rmtree(work, ignore_errors=True)
        os.close(descriptor)


def remove_abandoned(directory: str) -> None:
    """Remove the directories of killed programs: each may contain a whole database."""
    directory = os.path.realpath(directory)
    with suppress(OSError), _locked(directory):
        for name in os.listdir(directory):
            if name.startswith(_PREFIXES):
                with suppress(OSError), _locked(os.path.join(directory, name), fcntl.LOCK_NB):
                    shutil.rmtree(os.path.join(directory, name), ignore_errors=True)


@contextmanager
def _locked(directory: str, option: int = 0) -> Iterator[None]:
    descriptor = _lock(directory, option)
    try:
        yield
    finally:
        os.close(descriptor)


def _lock(directory: str, option: int = 0) -> int:
    descriptor = os.open(directory, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | option)
    except OSError:
        os.close(descriptor)
        raise
    return descriptor
