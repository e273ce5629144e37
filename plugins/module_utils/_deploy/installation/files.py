# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare, write and remove the files of a list. A link in the place of a file is replaced, never followed."""

from __future__ import annotations

import grp
import hashlib
import os
import pwd
import shutil
import stat
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from typing import Optional

from ..._base.untrusted_files import open_file
from ..difference import Difference, DifferenceKind
from .model import InstallationFailed, ListedFile

_COMPILED = "__pycache__"


def differences(file: ListedFile) -> list[Difference]:
    """Return how the host differs from an item of a list."""
    if not has_content(file):
        kind = DifferenceKind.LINK_TARGET if file.link else DifferenceKind.FILE_CONTENT
        return [Difference(kind, file.path, file.link)]
    status = os.lstat(file.path)
    result = []
    mode = stat.S_IMODE(status.st_mode)
    if mode != file.mode and not file.link:
        result.append(Difference(DifferenceKind.FILE_MODE, file.path, f"{mode:04o}"))
    if not _has_accepted_owner(file, status):
        result.append(Difference(DifferenceKind.FILE_OWNER, file.path, f"{status.st_uid}:{status.st_gid}"))
    return result


def _has_accepted_owner(file: ListedFile, status: os.stat_result) -> bool:
    listed = owner_ids(file)
    if listed and status.st_uid == listed[0]:
        return status.st_gid == listed[1]
    if not file.other_owner:
        return False
    try:
        return status.st_uid == pwd.getpwnam(file.other_owner).pw_uid
    except KeyError:
        return False


def has_content(file: ListedFile) -> bool:
    """Return whether the host has the item, whatever its mode and owner."""
    if os.path.islink(file.path):
        return os.readlink(file.path) == file.link
    if file.link:
        return False
    if file.directory:
        return os.path.isdir(file.path)
    if not os.path.isfile(file.path):
        return False
    return not file.checksum or file.checksum == hashlib.sha256(content_of(file.path)).hexdigest()


def content_of(path: str) -> bytes:
    """Return the content of a regular file."""
    with open_file(path) as opened:
        return opened.read()


def owner_ids(file: ListedFile) -> Optional[tuple[int, int]]:
    """Return the IDs of the owner and the group; `None` if the host lacks one, as before its packages are installed."""
    try:
        user = pwd.getpwnam(file.owner).pw_uid if file.owner else os.geteuid()
        group = grp.getgrnam(file.group).gr_gid if file.group else os.getegid()
    except KeyError:
        return None
    return user, group


def modification_times(path: str) -> Iterator[tuple[str, float]]:
    """Yield a file, or each file below a directory, with the time of its last change."""
    if _is_directory(path):
        for name in sorted(set(os.listdir(path)) - {_COMPILED}):
            yield from modification_times(os.path.join(path, name))
    elif os.path.lexists(path):
        yield path, os.lstat(path).st_mtime


def missing_parents(path: str) -> list[str]:
    """Return the directories that have to be created for a path, the outermost first."""
    parent = os.path.dirname(path)
    if os.path.exists(parent):
        return []
    return [*missing_parents(parent), parent]


def write(file: ListedFile, content: bytes) -> None:
    """Give the host an item of a list. Programs see the old file or the new one, never a part."""
    owner = owner_ids(file)
    if owner is None:
        raise InstallationFailed(
            f"{file.path}: the host lacks the user or the group of {file.owner}:{file.group}",
            remedy="install the package that creates them first",
        )
    for parent in missing_parents(file.path):
        os.mkdir(parent)
        os.chmod(parent, 0o755)
    if file.directory:
        _write_directory(file, owner)
    elif file.link:
        _write_link(file, owner)
    else:
        _write_regular_file(file, owner, content)


def _write_directory(file: ListedFile, owner: tuple[int, int]) -> None:
    if not _is_directory(file.path):
        remove(file.path)
        os.mkdir(file.path, 0o700)
    descriptor = os.open(file.path, os.O_RDONLY | os.O_DIRECTORY | os.O_NOFOLLOW)
    try:
        os.fchown(descriptor, *owner)
        os.fchmod(descriptor, file.mode)
    finally:
        os.close(descriptor)
    remove_tree(os.path.join(file.path, _COMPILED))  # another user could have written it


def _write_link(file: ListedFile, owner: tuple[int, int]) -> None:
    temporary = os.path.join(os.path.dirname(file.path), f".ovn-{os.urandom(8).hex()}")
    os.symlink(file.link, temporary)
    try:
        os.lchown(temporary, *owner)
        os.replace(temporary, file.path)
    finally:
        remove(temporary)


def _write_regular_file(file: ListedFile, owner: tuple[int, int], content: bytes) -> None:
    """Replace the file, also for a new mode or owner: another user may still have the old one open for writing."""
    descriptor, temporary = tempfile.mkstemp(prefix=".ovn-", dir=os.path.dirname(file.path))
    try:
        with os.fdopen(descriptor, "wb") as new:
            new.write(content)
            new.flush()
            os.fchown(descriptor, *owner)
            os.fchmod(descriptor, file.mode)
            if has_content(file):  # no service has to restart
                old = os.lstat(file.path)
                os.utime(descriptor, ns=(old.st_atime_ns, old.st_mtime_ns))
            os.fsync(descriptor)
        os.replace(temporary, file.path)
    finally:
        remove(temporary)


def removable(paths: set[str], leftovers: set[str]) -> list[str]:
    """Return the paths that exist, the innermost first. A directory that has files of others stays."""
    going: list[str] = []
    for path in sorted(paths | leftovers, reverse=True):
        if _is_directory(path) and path not in leftovers:
            names = set(os.listdir(path)) - {_COMPILED}
            if all(os.path.join(path, name) in going for name in names):
                going.append(path)
        elif os.path.lexists(path):
            going.append(path)
    return going


def remove(path: str) -> None:
    """Remove a file, a link, or a directory that has only compiled Python code."""
    if _is_directory(path):
        remove_tree(os.path.join(path, _COMPILED))
        os.rmdir(path)
    else:
        with suppress(FileNotFoundError):
            os.unlink(path)


def remove_tree(path: str) -> None:
    """Remove a path with all that is below it."""
    if _is_directory(path):
        shutil.rmtree(path)
    else:
        remove(path)


def _is_directory(path: str) -> bool:
    return os.path.isdir(path) and not os.path.islink(path)
