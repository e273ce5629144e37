# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files and processes of this host that other users can write, replace or name."""

from __future__ import annotations

import errno
import os
import re
import stat
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import BinaryIO, NamedTuple, Optional

_SMALL = 1024 * 1024  # bytes: more than any pidfile or command line of a daemon has
_NEW = -1  # in place of the descriptor of a file that does not exist
_LINKS = 40  # the limit of the kernel
# systemd uses one hierarchy or both; in another one, all are in the root
_GROUP = re.compile(r"^(?:\d+:name=systemd|0:):(/.+)$", re.MULTILINE)


def trusted_users() -> set[int]:
    """Return the IDs of root, the current user, and the user who has become root with sudo."""
    return {0, os.geteuid(), int(os.environ.get("SUDO_UID") or 0)}


@contextmanager
def _find(path: str, root: str = "/", may_be_new: bool = False) -> Iterator[tuple[int, str, int]]:
    """Yield the directory of a regular file, its name there, and the file itself, or `_NEW` for a new one.

    Only links of `trusted_users` are followed.
    """
    with ExitStack() as opened:
        descriptors, name = _resolve(opened, path, root, may_be_new)
        file = descriptors[-1]
        if file != _NEW and not stat.S_ISREG(os.fstat(file).st_mode):
            raise OSError(errno.EINVAL, "not a regular file", path)
        yield descriptors[-2], name, file


def _resolve(opened: ExitStack, path: str, root: str, may_be_new: bool) -> tuple[list[int], str]:
    """Open each component of a path. Return the descriptors from the root to the last one, and the name of that."""
    trusted = trusted_users()

    def enter(name: str, directory: Optional[int] = None) -> int:
        entry = os.open(name, os.O_PATH | (0 if directory is None else os.O_NOFOLLOW), dir_fd=directory)
        opened.callback(os.close, entry)
        return entry

    descriptors = [enter(root)]
    absolute = os.path.join(os.getcwd(), path) if root == "/" else path
    remaining = absolute.split("/")[::-1]  # the next component is the last element
    links = 0
    name = ""
    while remaining:
        component = remaining.pop()
        if component == ".." and len(descriptors) > 1:
            descriptors.pop()
        if component in ("", ".", ".."):
            continue
        name = component
        try:
            entry = enter(name, descriptors[-1])
        except FileNotFoundError:
            if remaining or not may_be_new:
                raise
            return [*descriptors, _NEW], name
        status = os.fstat(entry)
        if not stat.S_ISLNK(status.st_mode):
            descriptors.append(entry)
            continue

        links += 1
        if status.st_uid not in trusted:
            raise PermissionError(errno.EACCES, f"{name} is a link of another user, which is not followed", path)
        if links > _LINKS:
            raise OSError(errno.ELOOP, os.strerror(errno.ELOOP), path)
        target = os.readlink("", dir_fd=entry)
        remaining += target.split("/")[::-1]
        if target.startswith("/"):
            del descriptors[1:]
    return descriptors, name


def open_file(path: str, root: str = "/") -> BinaryIO:
    """Open a regular file for reading, and refuse what could block, such as a FIFO.

    Links are followed only if root, the current user, or the user who has become root with sudo owns them.

    :param root: the root directory of another process, such as `/proc/7/root`. No link leads out of it.
    """
    if not hasattr(os, "O_PATH"):
        return _open_portably(path)
    with _find(path, root) as (_directory, _name, file):
        return open(f"/proc/self/fd/{file}", "rb")


def _open_portably(path: str) -> BinaryIO:
    """Open a user's own file on a control node that does not run Linux."""
    descriptor = os.open(path, os.O_RDONLY | os.O_NONBLOCK)
    if not stat.S_ISREG(os.fstat(descriptor).st_mode):
        os.close(descriptor)
        raise OSError(errno.EINVAL, "not a regular file", path)
    return os.fdopen(descriptor, "rb")


def write_file(path: str, content: bytes) -> None:
    """Create or replace a regular file, with the rules of `open_file`. It keeps its mode and, if possible, its owner.

    The content goes into a new file, since the old one can be a hard link to any other.
    """
    with _find(path, may_be_new=True) as (directory, name, old):
        new = f".ovn-{os.urandom(8).hex()}"
        descriptor = os.open(
            new, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o666 if old == _NEW else 0o600, dir_fd=directory
        )
        try:
            with os.fdopen(descriptor, "wb") as file:
                if old != _NEW:
                    before = os.fstat(old)
                    os.fchmod(descriptor, before.st_mode & 0o666)
                    with suppress(OSError):
                        os.fchown(descriptor, before.st_uid, before.st_gid)
                file.write(content)
            os.replace(new, name, src_dir_fd=directory, dst_dir_fd=directory)
        except BaseException:
            os.unlink(new, dir_fd=directory)
            raise


def read_file(path: str, limit: int = _SMALL, root: str = "/") -> bytes:
    """Return the content of a file that `open_file` opens. A larger one than the limit is an error."""
    with open_file(path, root) as file:
        content = file.read(limit + 1)
    if len(content) > limit:
        raise OSError(errno.EFBIG, f"larger than {limit} bytes", path)
    return content


def read_text(path: str) -> str:
    """Return the text of a small file."""
    return read_file(path).decode(errors="replace")


class Process(NamedTuple):
    """A process. Its user chooses the command line and the environment, but neither the user ID nor the unit."""

    pid: int
    uid: int
    argv: list[str]
    unit: Optional[str]  # the system unit of this host that has started it, not one of a user or a container

    @property
    def environment(self) -> dict[str, str]:
        """The environment at its start."""
        variables = {}
        for assignment in read_text(f"/proc/{self.pid}/environ").split("\0"):
            name, _equals, value = assignment.partition("=")
            variables[name] = value
        return variables


def read_process(pid: int) -> Process:
    """Return a running process."""
    user = re.search(r"^Uid:\t\d+\t(\d+)", read_text(f"/proc/{pid}/status"), re.MULTILINE)
    if not user:
        raise ProcessLookupError(errno.ESRCH, "no user ID", f"/proc/{pid}/status")
    argv = read_text(f"/proc/{pid}/cmdline").rstrip("\0").split("\0")
    return Process(pid, int(user[1]), argv, unit_of(read_text(f"/proc/{pid}/cgroup"), read_text("/proc/1/cgroup")))


def unit_of(groups: str, first: str) -> Optional[str]:
    """Return the system unit that a control group belongs to. Users and containers name the groups below theirs.

    :param groups: `/proc/PID/cgroup`.
    :param first: the same of systemd itself, whose group is not the root if this host is a container.
    """
    top = _control_group(first).removesuffix("/init.scope").rstrip("/")
    group = _control_group(groups).removeprefix(top)
    unit = re.fullmatch(r"(?!/user\.slice/)(?:/[^/]+\.slice)+/([\w:.\\@-]+\.service)", group)
    return unit[1] if unit else None


def _control_group(text: str) -> str:
    """Return the path in systemd's hierarchy from `/proc/PID/cgroup`; empty for the root."""
    match = _GROUP.search(text)
    return match[1] if match else ""
