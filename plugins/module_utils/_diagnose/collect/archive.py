# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the databases and the health report in an archive of northbound.ovn.collect.

An archive is a ZIP file that anyone can have written. Only members with fixed names are read, and none of its names
becomes a path.
"""

from __future__ import annotations

import json
import os
import shutil
import zipfile
import zlib
from collections.abc import Collection, Iterator
from contextlib import contextmanager
from typing import IO, Any, NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.disk import create_private
from ..._base.errors import InvalidValue
from ..._base.untrusted_files import open_file
from ..._deploy.cluster.file_format import STANDALONE, read_records

FORMAT = 1
CONTENTS = "contents.json"
HEALTH = "health.json"
HEALTH_TEXT = "health.txt"
DATABASES = {name: f"databases/{name}.db" for name in ("OVN_Northbound", "OVN_Southbound")}
# In the note about a database. It is a part of the format: existing archives have no other sign of this.
OUTDATED = "so it may be outdated"
LARGEST = 1 << 30  # bytes of a database
_SMALL = 32 << 20  # bytes; a larger member must not be more repetitive than a database is
_RATIO = 100
_DAMAGE = (zipfile.BadZipFile, zlib.error, EOFError, ValueError, LookupError, TypeError, RuntimeError, OverflowError)


class TableOfContents(NamedTuple):
    """What an archive tells about itself.

    :param time: when it was written, in UTC.
    :param warnings: about databases that may have been outdated.
    """

    time: str
    warnings: list[Diagnostic]


def read_contents(path: str, needed: Collection[str]) -> TableOfContents:
    """Return the table of contents.

    :raises InvalidValue: the file is not an archive, or lacks a needed member.
    """
    with _opened(path) as (archive, size):
        return _contents(path, archive, size, needed)


def read_health(path: str) -> dict[str, Any]:
    """Return the health report, with the keys that each release writes.

    :raises InvalidValue: the file is not an archive with an intact report.
    """
    with _opened(path) as (archive, size):
        report = _json(archive, HEALTH, size)
        return {
            "healthy": not report["problems"],
            "problems": [_finding(finding) for finding in _list_of(dict, report["problems"])],
            "warnings": [_finding(finding) for finding in _list_of(dict, report["warnings"])],
            "state": _list_of(str, report["state"]),
            "unknown": _list_of(str, report["unknown"]),
            "lines": _list_of(str, report["lines"]),
        }


def _finding(finding: dict[str, Any]) -> dict[str, Any]:
    return {
        "code": str(finding.get("code", "")),  # older archives have none
        "about": str(finding["about"]),
        "where": _list_of(str, finding["where"]),
        "text": str(finding["text"]),
    }


def _list_of(kind: type, value: Any) -> list[Any]:
    if not isinstance(value, list) or not all(isinstance(item, kind) for item in value):
        raise ValueError(f"{HEALTH} is not a health report")
    return value


def unpack_databases(path: str, directory: str) -> tuple[list[str], list[Diagnostic]]:
    """Write the Northbound and the Southbound of an archive into a directory.

    Return their files, and warnings if they may have been outdated.

    :raises InvalidValue: the file is not an intact archive, or lacks a database.
    """
    files = [f"{directory}/{name}.db" for name in DATABASES]
    with _opened(path) as (archive, size):
        contents = _contents(path, archive, size, DATABASES.values())
        for (name, member), file in zip(DATABASES.items(), files):
            with _member(archive, member, size) as packed, create_private(file) as plain:
                shutil.copyfileobj(packed, plain)
            _check_database(file, name)
    return files, contents.warnings


@contextmanager
def _opened(path: str) -> Iterator[tuple[zipfile.ZipFile, int]]:
    """Return an archive and its size, and explain what goes wrong while it is read."""
    try:
        with open_file(path) as file, zipfile.ZipFile(file) as archive:
            yield archive, os.fstat(file.fileno()).st_size
    except OSError as e:
        raise InvalidValue(f"cannot unpack {path}: {e.strerror or e}", option="archive", object=path) from e
    except _DAMAGE as e:
        raise InvalidValue(
            f"{path} is damaged, or is not an archive of northbound.ovn.collect ({e!s:.200})",
            option="archive",
            remedy="copy it again, or collect a new one",
            object=path,
        ) from e


def _member(archive: zipfile.ZipFile, name: str, size: int, most: int = LARGEST) -> IO[bytes]:
    """Open a member. It ends at the size that the archive states for it."""
    entries = [entry for entry in archive.infolist() if entry.filename == name]
    if len(entries) != 1:
        raise ValueError(f"it has {len(entries) or 'no'} files named {name}")
    entry = entries[0]
    is_encrypted = entry.flag_bits & 1
    if is_encrypted or entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
        raise ValueError(f"{name} is encrypted, or has an unknown compression")
    if entry.file_size > min(most, max(_SMALL, _RATIO * size)):
        raise ValueError(f"{name} would unpack to {entry.file_size} bytes")
    return archive.open(entry)


def _json(archive: zipfile.ZipFile, name: str, size: int) -> Any:
    with _member(archive, name, size, _SMALL) as file:
        return json.loads(file.read(_SMALL))


def _contents(path: str, archive: zipfile.ZipFile, size: int, needed: Collection[str]) -> TableOfContents:
    """Read the table of contents. Refuse an archive of another format, and tell why one lacks a needed member."""
    contents = _json(archive, CONTENTS, size)
    if contents["format"] != FORMAT:
        raise InvalidValue(
            f"{path} has the format {contents['format']!s:.20}, not {FORMAT}",
            option="archive",
            remedy="use the release of northbound.ovn that has written it",
        )
    for entry in contents["missing"]:
        if entry["name"] in needed:
            raise InvalidValue(
                f"{path} lacks {entry['name']}",
                option="archive",
                remedy=f"collect a new one. The reason was: {entry['why']!s:.500}",
                object=path,
            )
    notes = {entry["name"]: str(entry["note"]) for entry in contents["files"] if entry["name"] in DATABASES.values()}
    warnings = [
        Diagnostic("archive_outdated", f"archive: {name}", note[:500])
        for name, note in notes.items()
        if OUTDATED in note
    ]
    return TableOfContents(f"{contents.get('time', 'an unknown time')!s:.20}", warnings)


def _check_database(file: str, name: str) -> None:
    """Verify the checksums of a database. ovsdb-server would silently skip a damaged record."""
    with open_file(file) as stream:
        records = read_records(stream, STANDALONE)
        if json.loads(next(records, b"{}"))["name"] != name:
            raise ValueError(f"{DATABASES[name]} has another database")
        if sum(1 for dummy in records) != 1:
            raise ValueError(f"{DATABASES[name]} is not a snapshot of a database")
