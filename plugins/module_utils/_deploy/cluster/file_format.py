# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The files of databases: records, and the log of a Raft member.

A file is a sequence of records: JSON, each after its length and checksum.

`ovsdb-tool cluster-to-standalone` recovers the data of a lost cluster from the file of a member. It would also apply
entries that no majority had and that the next leader replaced, and it fails at a record that a crash cut short.
`extract` therefore gives it a copy with exactly the entries that ovsdb-server would read.
"""

from __future__ import annotations

import hashlib
import json
import os
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import IO, Any

from ..._base.program.run import Run
from ..._base.untrusted_files import open_file
from .member import ClusterError, run_tool

# The kind of each record in its header: in a standalone database or a backup, and in the file of a Raft member.
STANDALONE = b"JSON"
MEMBER = b"CLUSTER"
_HEADER = re.compile(rb"OVSDB ([A-Z]+) (\d{1,11}) ([0-9a-f]{40})\n")


def read_records(stream: IO[bytes], kind: bytes) -> Iterator[bytes]:
    """Yield the text of each record. Raises ValueError at a record that is cut short or changed."""
    while True:
        header = stream.readline(200)
        if not header:
            return
        match = _HEADER.fullmatch(header)
        if match is None or match[1] != kind:
            raise ValueError(
                f'"{header[:40].decode(errors="backslashreplace").rstrip()}" is not the header of a record'
            )
        text = stream.read(int(match[2]))
        if len(text) != int(match[2]) or hashlib.sha1(text).hexdigest().encode() != match[3]:
            raise ValueError("a record is cut short or was changed")
        yield text


def is_member(file: str) -> bool:
    """Whether a file belongs to a Raft member."""
    with open_file(file) as stream:
        return stream.readline(200).startswith(b"OVSDB " + MEMBER + b" ")


@dataclass(frozen=True)
class Log:
    """The log of a member.

    The log whose last entry has the higher term, and then the higher index, contains all entries of the other.
    """

    database: str
    term: int
    index: int
    # Begin and end of each valid record in the file.
    records: tuple[tuple[int, int], ...]


def read_log(file: str) -> Log:
    """Read the file of a member. Its server may be running and writing to it."""
    name = None
    entries = []
    end = 0
    with open_file(file) as stream:
        try:
            for text in read_records(stream, MEMBER):
                begin = end
                end = stream.tell()
                record = json.loads(text, object_pairs_hook=_plain)
                if name is None:
                    name = record["name"]
                    entries = [(record.get("prev_index", 0), record.get("prev_term", 0), (begin, end))]
                elif "index" in record:
                    while len(entries) > 1 and entries[-1][0] >= record["index"]:
                        entries.pop()
                    entries.append((record["index"], record["term"], (begin, end)))
        except ValueError as error:
            # A record that a crash cut short: ovsdb-server stops reading there as well. Only the first record is
            # required.
            if name is None:
                raise ClusterError(f"{file} is not the database file of a Raft member: {error}.") from error
    if name is None:
        raise ClusterError(f"{file} is empty.")
    index, term, dummy = entries[-1]
    return Log(name, term, index, tuple(span for dummy, dummy, span in entries))


def extract(run: Run, file: str, target: str) -> None:
    """Write a standalone database with all entries in the log of a member, committed or not."""
    log = read_log(file)
    copy = f"{target}.log"
    with open_file(file) as source, open(copy, "wb") as sound:
        for begin, end in log.records:
            source.seek(begin)
            sound.write(source.read(end - begin))
    run_tool(run, ["ovsdb-tool", "cluster-to-standalone", target, copy])
    os.unlink(copy)


def _plain(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
    """Keep only the plain values of an object. Rows are lists and objects, and can be large."""
    return {key: value for key, value in pairs if not isinstance(value, (dict, list))}
