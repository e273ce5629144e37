# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the logs of this host and the state of its daemons.

A daemon that is stopped or frozen costs its own files, and no others.
"""

from __future__ import annotations

import gzip
import json
import os
import re
import zlib
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from ..._base.errors import TaskError, Timeout
from ..._base.program.run import Run
from ..._base.untrusted_files import open_file
from .catalog import ANY, BRIDGE, CHASSIS, LARGEST_FILE, LOGS, OPEN_VSWITCH, SOURCES, DaemonQueries
from .output import output
from .parcel import Parcel
from .secrets import MAPS, REMOVED, clean_text, is_secret, without_keys

_PATIENCE = 10  # seconds for a command
_RATIO = 30  # how much smaller a text gets at best; more of it is not read
_ROTATED = 512 << 20  # bytes; the end of a larger compressed log takes too long to reach
_BRIDGE = re.compile(r"\w[\w.-]*")  # ovs-ofctl takes other names for a path or an address


def directory(variable: str, default: str) -> str:
    """Return a directory of the daemons, which the environment can override as it does for their own programs."""
    return os.environ.get(variable) or default


def host_state(run: Run, roles: Collection[str], size: int) -> Parcel:
    """Return the files of this host, without secrets.

    :param size: the bytes that they may have after compression.
    """
    parcel = Parcel()
    most = min(LARGEST_FILE, _RATIO * size)
    secrets: list[str] = []
    bridges: list[str] = []
    if CHASSIS in roles:
        try:
            tables = _open_vswitch(run, secrets)
            bridges = sorted(row["name"] for row in tables.get("Bridge", ()) if _BRIDGE.fullmatch(row["name"]))
            parcel.add(OPEN_VSWITCH, without_keys(json.dumps(tables, indent=1).encode()), most)
        except TaskError as e:
            parcel.missing[OPEN_VSWITCH] = e.message
    texts = Parcel()
    sources = [source for source in SOURCES if source.role in (ANY, *roles)]
    with ThreadPoolExecutor(len(SOURCES)) as threads:
        queries = [threads.submit(_ask, run, source, bridges or ["br-int"], texts, most) for source in sources]
        for query in queries:
            query.result()
    _read_logs(roles, texts, most)

    for name, text in texts.files.items():
        parcel.files[name] = clean_text(text, secrets)
    parcel.notes.update(texts.notes)
    for name, reason in texts.missing.items():
        parcel.missing[name] = clean_text(reason.encode(), secrets).decode(errors="replace")
    return parcel


def _open_vswitch(run: Run, secrets: list[str]) -> dict[str, list[dict[str, Any]]]:
    """Return the rows of Open vSwitch, with the counters that a backup lacks. Their secrets move into a list."""
    socket = f"unix:{directory('OVS_RUNDIR', '/var/run/openvswitch')}/db.sock"
    text = output(run, ["ovsdb-client", "--format=json", "dump", socket, "Open_vSwitch"], _PATIENCE, 4 * LARGEST_FILE)
    try:
        dumped = [json.loads(line) for line in text.splitlines()]
    except ValueError as e:
        raise TaskError("the database is too large") from e
    tables = {}
    for table in dumped:
        rows = [dict(zip(table["headings"], map(_plain, values))) for values in table["data"]]
        for row in rows:
            secrets += _take_secrets(row)
        tables[table["caption"].split()[0]] = rows
    return tables


def _take_secrets(row: dict[str, Any]) -> list[str]:
    """Remove the secrets from the maps of a row, and return them."""
    secrets = []
    for column in MAPS:
        for key in filter(is_secret, row.get(column, ())):
            secrets.append(row[column][key])
            row[column][key] = REMOVED
    return secrets


def _plain(value: Any) -> Any:
    """Return a value of OVSDB without its type."""
    if not isinstance(value, list):
        return value
    kind, content = value
    if kind == "map":
        return {_plain(key): _plain(item) for key, item in content}
    if kind == "set":
        return [_plain(item) for item in content]
    return content


def _ask(run: Run, source: DaemonQueries, bridges: Sequence[str], parcel: Parcel, most: int) -> None:
    """Add the outputs of a daemon's commands. After one has timed out, the others get the same reason."""
    sockets = directory("OVN_RUNDIR", "/var/run/ovn")
    timeout = None
    for name, line in source.commands.items():
        if timeout:
            parcel.missing[name] = timeout.message
            continue
        command = [word.format(run=sockets) for word in line.split()]
        try:
            if command[-1] == BRIDGE:
                text = _of_bridges(run, command[:-1], bridges, most)
            else:
                text = output(run, command, _PATIENCE, LARGEST_FILE if name.endswith(".log") else most)
            parcel.add(name, text, most)
        except Timeout as e:
            timeout = e
            parcel.missing[name] = e.message
        except TaskError as e:
            if name not in source.optional:
                parcel.missing[name] = e.message


def _of_bridges(run: Run, command: list[str], bridges: Sequence[str], most: int) -> bytes:
    """Return the output for all bridges, the shortest first, so that a limit cuts only that of br-int."""
    texts: list[bytes] = []
    errors = []
    for bridge in bridges:
        try:
            text = output(run, [*command, bridge], _PATIENCE, most)
        except Timeout:
            raise
        except TaskError as e:
            errors.append(e)
            text = f"{e.message}\n".encode()
        texts.append(f"# {bridge}\n".encode() + text)
    if len(errors) == len(bridges):
        raise errors[0]
    texts.sort(key=len)
    return b"".join(texts)


def _read_logs(roles: Collection[str], parcel: Parcel, most: int) -> None:
    """Add the end of each log. It continues the previous one, since logrotate may have run a moment ago."""
    for package, logs in LOGS.items():
        top = directory("OVN_LOGDIR" if package == "ovn" else "OVS_LOGDIR", f"/var/log/{package}")
        for daemon, role in logs.items():
            name = f"logs/{daemon}.log"
            path = f"{top}/{daemon}.log"
            try:
                text = _end(path, most + 1)
            except OSError as e:
                if role in roles or not isinstance(e, FileNotFoundError):
                    parcel.missing[name] = f"{path}: {e.strerror}"
                continue
            if len(text) <= most:
                text = _previous(path, most + 1) + text
            parcel.add(name, text, most)


def _end(path: str, size: int) -> bytes:
    with open_file(path) as file:
        file.seek(max(0, file.seek(0, os.SEEK_END) - size))
        return file.read(size)


def _previous(path: str, size: int) -> bytes:
    """Return the end of the log that logrotate has moved away last; nothing if it cannot be read."""
    with suppress(OSError):
        return _end(f"{path}.1", size)
    with suppress(OSError, EOFError, zlib.error), open_file(f"{path}.1.gz") as packed, gzip.open(packed) as file:
        text = b""
        while file.tell() < _ROTATED:
            more = file.read(LARGEST_FILE)
            if not more:
                return text
            text = (text + more)[-size:]
    return b""
