# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Backups of a database: the compressed output of ovsdb-client, each with a checksum file.

A backup has the name DATABASE-TIME.db.gz, and its checksum DATABASE-TIME.db.gz.sha256 has the format of sha256sum(1).
The checksum is written first. A backup without one is incomplete or comes from elsewhere.
"""

from __future__ import annotations

import gzip
import hashlib
import math
import os
import re
import shutil
import time
from dataclasses import dataclass
from typing import Optional

from ..._base.disk import create_private, sync_directory
from ..._base.program.run import Run
from ..._base.time_limit import wait_until
from ..._base.untrusted_files import open_file, read_text
from .content import Content, open_backup, read_content
from .member import ClusterError, Database, patient

_CHUNK = 1 << 20


@dataclass(frozen=True)
class Backup:
    """A backup file, and why it is damaged."""

    file: str
    checksum: Optional[str]
    damage: Optional[str]


def fetch(run: Run, db: Database, target: str, timeout: int) -> None:
    """Write a consistent copy of the database to a file.

    The data does not pass through Python, because it may be large.
    """
    create_private(target).close()
    command = ["ovsdb-client", "-t", str(timeout), "--no-leader-only", "backup", f"unix:{db.socket}", db.name]
    code, dummy, error = patient(run)(["sh", "-c", 'exec "$@" >"$0"', target, *command])
    if code != 0:
        raise ClusterError(f"'{' '.join(command)}' failed: {error.strip() or f'exit code {code}'}")


def compress(source: str, target: str) -> str:
    """Compress a file, and return the checksum of the compressed file on the disk."""
    with open_file(source) as plain, create_private(target) as file:
        with gzip.GzipFile(filename="", mode="wb", fileobj=file, mtime=0) as packed:
            shutil.copyfileobj(plain, packed, _CHUNK)
        file.flush()
        os.fsync(file.fileno())
    return file_checksum(target)


def unpack(source: str, target: str) -> None:
    """Write the database file that a backup contains."""
    with open_backup(source) as packed, create_private(target) as file:
        shutil.copyfileobj(packed, file, _CHUNK)
        file.flush()
        os.fsync(file.fileno())


def file_checksum(path: str) -> str:
    digest = hashlib.sha256()
    with open_file(path) as file:
        while True:
            chunk = file.read(_CHUNK)
            if not chunk:
                return digest.hexdigest()
            digest.update(chunk)


def store(made: str, checksum: str, db: Database, directory: str) -> str:
    """Give a complete backup and its checksum their final names. Other programs never see a part of them."""

    def path_for_now() -> str:
        return os.path.join(directory, f"{db.name}-{time.strftime('%Y%m%dT%H%M%SZ', time.gmtime())}.db.gz")

    final = wait_until(path_for_now, math.inf, 0.1, lambda path: not os.path.lexists(path))
    name = os.path.basename(final)
    with create_private(f"{made}.sha256") as file:
        file.write(f"{checksum}  {name}\n".encode())
        file.flush()
        os.fsync(file.fileno())
    os.rename(f"{made}.sha256", f"{final}.sha256")
    os.rename(made, final)
    sync_directory(directory)
    return final


def backups(db: Database, directory: str) -> list[Backup]:
    """The backups of a database in a directory, oldest first, verified by their checksums."""
    return [verify_checksum(file) for file in backup_files(db.name, directory).values()]


def backup_files(name: str, directory: str) -> dict[str, str]:
    """The backup files of a database in a directory, oldest first, by the time in their names."""
    pattern = re.compile(rf"{name}-(\d{{8}}T\d{{6}}Z)\.db\.gz")
    if not os.path.isdir(directory):
        return {}
    matches = map(pattern.fullmatch, sorted(os.listdir(directory)))
    return {match[1]: os.path.join(directory, match[0]) for match in matches if match}


def verify_checksum(file: str) -> Backup:
    """Compare a backup with its checksum file."""
    try:
        noted = read_text(f"{file}.sha256").split()
    except FileNotFoundError:
        return Backup(file, None, f"its checksum {file}.sha256 is missing")
    expected = noted[0] if noted else "nothing"
    checksum = file_checksum(file)
    if checksum != expected:
        return Backup(file, checksum, f"its checksum is {checksum}, but {file}.sha256 has {expected}")
    return Backup(file, checksum, None)


def remove(backup: Backup) -> None:
    """Remove a backup and then its checksum."""
    os.unlink(backup.file)
    os.unlink(f"{backup.file}.sha256")


def read_backup(file: str, name: str) -> Content:
    """Read a complete backup, compressed or not, and verify that it is intact and belongs to this database."""
    if os.path.exists(f"{file}.sha256"):
        damage = verify_checksum(file).damage
        if damage:
            raise ClusterError(f"{file} is damaged: {damage}.")
    content = read_content(file)
    if content.database != name:
        raise ClusterError(f"{file} is a backup of {content.database}, not of {name}.")
    return content
