# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The content of a backup, in a form that can be compared with another backup."""

from __future__ import annotations

import gzip
import hashlib
import json
import os
import zlib
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from typing import IO, Any, NamedTuple, Optional, cast

from ..._base.untrusted_files import open_file
from ..._ovn.tables.daemon_columns import columns_of_daemons
from .file_format import STANDALONE, read_records
from .member import ClusterError


class TableDigest(NamedTuple):
    """The number of rows in a table, and their digest."""

    rows: int
    digest: str


@dataclass(frozen=True)
class Content:
    """Two backups with the same schema and rows have the same digest, whatever their order and time.

    Columns of the Northbound that daemons write, such as sync counters, are ignored.
    """

    database: str
    schema_version: str
    digest: str
    tables: Mapping[str, TableDigest]

    def described(self) -> dict[str, dict[str, Any]]:
        """The tables as modules return them."""
        return {name: table._asdict() for name, table in self.tables.items()}


class _Packed(gzip.GzipFile):
    """A compressed backup.

    A small file can stand for more bytes than the host has memory, and a database is far less repetitive.
    """

    _RATIO = 100
    _SMALL = 16 * 1024 * 1024

    def __init__(self, stream: IO[bytes]) -> None:
        super().__init__(fileobj=stream)
        self._most = max(self._SMALL, self._RATIO * os.fstat(stream.fileno()).st_size)

    def read(self, size: Optional[int] = -1) -> bytes:
        """Read the next bytes, if their number is possible for a database."""
        if self.tell() + (size or 0) > self._most:
            raise ValueError(f"it would unpack to more than {self._RATIO} times its size")
        return super().read(size)


class _Row(str):
    """The digest of a row."""

    __slots__ = ()


def read_content(file: str) -> Content:
    """Read a backup, and verify the checksum of each record."""
    try:
        with open_backup(file) as stream:
            return _read(stream)
    except OSError as error:
        raise ClusterError(f"{file} cannot be read: {error.strerror or error}.") from error
    except (EOFError, ValueError, zlib.error) as error:
        raise ClusterError(f"{file} is not a complete backup of a database: {error}.") from error


@contextmanager
def open_backup(file: str) -> Iterator[IO[bytes]]:
    """Open a backup, compressed or not, and return its plain text."""
    with open_file(file) as stream:
        packed = stream.read(2) == b"\x1f\x8b"
        stream.seek(0)
        yield cast("IO[bytes]", _Packed(stream)) if packed else stream


def _read(stream: IO[bytes]) -> Content:
    records = read_records(stream, STANDALONE)
    schema: dict[str, Any] = json.loads(next(records, b"{}"))
    digests = [json.loads(text, object_pairs_hook=_digester(schema)) for text in records]
    if not digests:
        raise ValueError(f"it has {1 if schema else 0} records instead of at least two, the schema and the rows")
    tables = digests[-1] if isinstance(digests[-1], dict) else {}
    return Content(schema["name"], schema["version"], _hash([schema, digests]), tables)


def _digester(schema: Mapping[str, Any]) -> Callable[[list[tuple[str, Any]]], Any]:
    """Create a digest of each row and table while the JSON is parsed.

    All rows of a database can be in one record. This way only a few parsed rows are in memory at a time.
    """
    left_out: set[str] = set()
    for table in schema["tables"]:
        left_out.update(columns_of_daemons(schema["name"], table))
    optional = _optional_columns(schema)

    def is_set(column: str, value: Any) -> bool:
        """A conversion to a newer schema adds columns with their defaults, which changes no row."""
        return value not in (["set", []], ["map", []]) and (bool(value) or column in optional)

    def digest(pairs: list[tuple[str, Any]]) -> Any:
        # Names with a leading underscore are metadata of the backup, such as its date.
        shown = sorted(
            (key, value)
            for key, value in pairs
            if key not in left_out and not key.startswith("_") and is_set(key, value)
        )
        if any(isinstance(value, TableDigest) for dummy, value in shown):
            return dict(shown)
        if shown and all(isinstance(value, _Row) for dummy, value in shown):
            return TableDigest(len(shown), _hash(shown))
        return _Row(_hash(shown))

    return digest


def _optional_columns(schema: Mapping[str, Any]) -> set[str]:
    """The names of the columns that may be empty, in any table."""
    names = set()
    for table in schema["tables"].values():
        for name, column in table["columns"].items():
            if isinstance(column["type"], dict) and column["type"].get("min") == 0:
                names.add(name)
    return names


def _hash(value: Any) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()
