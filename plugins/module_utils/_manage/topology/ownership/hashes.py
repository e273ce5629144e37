# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store a hash of each value that an owner's last change has left in its rows.

The hashes have a row of their own: a Copp row without meters, to which nothing refers. ovn-northd ignores such a row,
and only a task that changes the owner reads it. Each key of its `external_ids` holds the hashes that begin with this
key, so a small change rewrites only a few short values.
"""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from ...._base.ovsdb.client import Client, Select, map_mutations
from ...._base.ovsdb.schema import Schema
from ...._ovn.marks import HASHES
from ...rows.operations import Operation, delete, mutate

COLLECTION_VERSION = "1.0.0"
_TABLE = "Copp"
_RELEASES = "releases"
_HASH_BYTES = 5
_KEY_DIGITS = 3


class Hashes:
    """A set of texts, of which only hashes are kept.

    :param keys: the `external_ids` of their row.
    """

    def __init__(self, keys: Mapping[str, str]) -> None:
        self.keys = keys

    @classmethod
    def of(cls, texts: Iterable[str], schema: Schema) -> Hashes:
        """Return the set of some texts."""
        endings: dict[str, list[str]] = {}
        for digits in sorted(set(map(_hash, texts))):
            endings.setdefault(digits[:_KEY_DIGITS], []).append(digits[_KEY_DIGITS:])
        keys = {key: " ".join(of_key) for key, of_key in endings.items()}
        return cls({**keys, HASHES: "true", _RELEASES: _releases(schema)})

    def __contains__(self, text: str) -> bool:
        digits = _hash(text)
        return digits[_KEY_DIGITS:] in self.keys.get(digits[:_KEY_DIGITS], "")

    def emptied(self) -> Hashes:
        """Return the empty set of the same releases."""
        return Hashes({_RELEASES: self.keys.get(_RELEASES, "")})

    def has_same_releases(self, other: Hashes) -> bool:
        """Whether both are from the same releases of the collection and of OVN, and so from the same defaults."""
        return self.keys.get(_RELEASES) == other.keys.get(_RELEASES)


class HashRow(NamedTuple):
    """The row with an owner's hashes. `uuid` is empty and `hashes` is `None` if it does not exist."""

    name: str
    uuid: str = ""
    hashes: Optional[Hashes] = None

    def operations(self, hashes: Optional[Hashes]) -> list[Operation]:
        """Return the operations that store other hashes, or none. The journal guards against concurrent changes."""
        if hashes is None:
            return [delete(_TABLE, self.uuid)] if self.uuid else []
        if self.hashes is None:
            row = {"name": self.name, "external_ids": ["map", [list(pair) for pair in hashes.keys.items()]]}
            return [{"op": "insert", "table": _TABLE, "row": row}]

        changes: dict[str, Optional[str]] = dict.fromkeys(self.hashes.keys.keys() - hashes.keys.keys())
        changes.update(sorted(hashes.keys.items() - self.hashes.keys.items()))
        if not changes:
            return []
        return [mutate(_TABLE, self.uuid, *map_mutations("external_ids", self.hashes.keys, changes))]


def read_hash_row(client: Client, owner: str) -> HashRow:
    """Return the row with an owner's hashes."""
    name = f"{HASHES}:{owner}"
    (wires,) = client.select(Select(_TABLE, (("name", "==", name),), ("_uuid", "external_ids")))
    if not wires:
        return HashRow(name)
    return HashRow(name, wires[0]["_uuid"][1], Hashes(dict(wires[0]["external_ids"][1])))


def _hash(text: str) -> str:
    return hashlib.blake2s(text.encode(), digest_size=_HASH_BYTES).hexdigest()


def _releases(schema: Schema) -> str:
    return f"{COLLECTION_VERSION} {schema.version}"
