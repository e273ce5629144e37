# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the archive: the health report, the databases, the files of the hosts, and a table of contents."""

from __future__ import annotations

import base64
import json
import time
import zipfile
import zlib
from collections.abc import Mapping, Sequence
from typing import IO, Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import counted, few
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.archive import (
    CONTENTS,
    DATABASES,
    FORMAT,
    HEALTH,
    HEALTH_TEXT,
    LARGEST,
    OUTDATED,
)
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.catalog import LARGEST_FILE
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.parcel import TOO_LARGE
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.secrets import clean_text

from .destination import file_name
from .store import Sent, SentFiles

_LISTED = 300  # bytes that a file needs beside its content: in the index of the ZIP file, and in the table of contents
_SHOWN = 4  # reasons in the summary
Entry = dict[str, Any]


class _Archive:
    """A ZIP file within a size, and what it has and lacks."""

    def __init__(self, file: zipfile.ZipFile, size: int) -> None:
        self._file = file
        self._left = size - size // 20  # the rest is for the list of missing files
        self.files: list[Entry] = []
        self.missing: list[Entry] = []

    def write(self, name: str, content: bytes) -> None:
        """Write a file that only its owner can read after unpacking."""
        entry = zipfile.ZipInfo(name, time.gmtime()[:6])
        entry.external_attr = 0o100600 << 16
        self._file.writestr(entry, content, zipfile.ZIP_DEFLATED)

    def add(self, name: str, content: bytes, note: str = "") -> None:
        """Add a file if it fits."""
        size = len(zlib.compress(content)) + 2 * len(name) + _LISTED
        if size > self._left:
            self.lack(name, TOO_LARGE)
        else:
            self._left -= size
            self.write(name, content)
            self.files.append({"name": name, "bytes": len(content), "note": note or None})

    def lack(self, name: str, why: str) -> None:
        """Note a missing file or directory."""
        self.missing.append({"name": name, "why": why})

    def add_sent(self, directory: str, sent: Sent, most: int) -> None:
        """Add the files of a host, each of at most `most` bytes."""
        for name, text in sent.files.items():
            unpacker = zlib.decompressobj()
            try:
                content = unpacker.decompress(base64.b64decode(text), most)
            except (ValueError, zlib.error):
                content = b""
            if unpacker.eof:
                self.add(directory + name, content, sent.notes.get(name, ""))
            else:
                self.lack(directory + name, f"{sent.host} has sent a damaged or oversized file")
        for name, why in sent.missing.items():
            self.lack(directory + name, why)


def pack(
    file: IO[bytes],
    store: SentFiles,
    size: int,
    health: Mapping[str, Any],
    hosts: Sequence[str],
    left_out: Sequence[str],
) -> dict[str, Any]:
    """Write the archive, the most important files first, and return its table of contents."""
    with zipfile.ZipFile(file, "w") as packed:
        archive = _Archive(packed, size)
        _add_health(archive, _cleaned(health))
        for database in DATABASES:
            _add_database(archive, DATABASES[database], store.kept("", database))
        directories = _directories([*hosts, *left_out])
        for host in hosts:
            sent = store.kept(host)
            if not sent:
                archive.lack(directories[host], "the host has sent nothing in time")
            elif sent.failure:
                archive.lack(directories[host], sent.failure)
            else:
                archive.add_sent(directories[host], sent, 2 * LARGEST_FILE)
        for host in left_out:
            archive.lack(directories[host], "not selected by --limit or ovn_collect_chassis")
        contents = {
            "format": FORMAT,
            "time": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime()),
            "missing": archive.missing,
            "files": archive.files,
        }
        archive.write(CONTENTS, json.dumps(contents, indent=1).encode())
        archive.write("contents.txt", _as_text(contents).encode())
    return contents


def _cleaned(value: Any) -> Any:
    """Return a report without secrets, which it can quote from the errors of hosts."""
    if isinstance(value, Mapping):
        return {key: _cleaned(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [_cleaned(item) for item in value]
    if isinstance(value, str):
        return clean_text(value.encode(errors="replace")).decode(errors="replace")
    return value


def _add_health(archive: _Archive, health: Mapping[str, Any]) -> None:
    if health:
        archive.add(HEALTH_TEXT, "".join(f"{line}\n" for line in health.get("lines", ())).encode())
        archive.add(HEALTH, json.dumps(health, indent=1).encode())
    else:
        archive.lack(HEALTH_TEXT, "the health check has made no report")


def _add_database(archive: _Archive, name: str, sent: Optional[Sent]) -> None:
    if not sent:
        archive.lack(name, "no central host of the run could be read")
    elif name not in sent.files:
        archive.lack(name, f"{sent.host}: {sent.failure or sent.missing.get(name, 'it has sent nothing')}")
    else:
        note = "; ".join([f"from {sent.host}", *sent.notes.values()])
        archive.add_sent("", sent._replace(notes={name: note}, missing={}), LARGEST)


def _directories(hosts: Sequence[str]) -> dict[str, str]:
    """Return a directory of its own for each host, also on file systems that ignore case."""
    directories: dict[str, str] = {}
    taken: set[str] = set()
    for number, host in enumerate(hosts):
        name = file_name(host)
        directories[host] = f"hosts/{name}+{number}/" if name.lower() in taken else f"hosts/{name}/"
        taken.add(name.lower())
    return directories


def _as_text(contents: Mapping[str, Any]) -> str:
    lines = [f"Written by northbound.ovn.collect at {contents['time']}.", "", "Missing:"]
    for entry in contents["missing"]:
        lines.append(f"  {entry['name']}: {entry['why']}")
    if not contents["missing"]:
        lines.append("  nothing")
    lines += ["", "Files:"]
    for entry in contents["files"]:
        note = f": {entry['note']}" if entry["note"] else ""
        lines.append(f"  {entry['name']}, {entry['bytes']} bytes{note}")
    return "\n".join(lines) + "\n"


def summary(contents: Mapping[str, Any], health: Mapping[str, Any]) -> list[str]:
    """Count the findings. Name outdated databases, and the first reasons for missing files, whole hosts first."""
    lines = []
    if health:
        problems = counted(len(health.get("problems", ())), "problem")
        warnings = counted(len(health.get("warnings", ())), "warning")
        lines.append(f"The health report has {problems} and {warnings}.")
    for entry in contents["files"]:
        if entry["name"] in DATABASES.values() and OUTDATED in entry["note"]:
            lines.append(f"{entry['name']}: {entry['note']}")
    reasons: dict[str, list[str]] = {}
    for entry in sorted(contents["missing"], key=lambda entry: entry["name"].rstrip("/").count("/") > 1):
        reasons.setdefault(entry["why"], []).append(entry["name"])
    lines += [f"Missing: {few(names)}: {why}" for why, names in reasons.items()][:_SHOWN]
    cut = sum(1 for entry in contents["files"] if entry["note"] and entry["name"].startswith("hosts/"))
    if cut:
        lines.append(f"The size limit has cut {cut} files of hosts.")
    if len(reasons) > _SHOWN:
        lines.append("contents.txt in the archive lists all missing files.")
    return lines
