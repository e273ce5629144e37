# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The journal in NB_Global.external_ids.

It has the last changes by documents, and for each owner its latest change, its claims, its repository and its commit.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple, Optional

from ...._base.errors import Conflict
from ...._base.ovsdb.client import Client, Select, guard, map_mutations
from ...._ovn.tables.columns import JOURNAL_KEY
from ...rows.operations import Operation
from .claims import Claims, claims_from, listed
from .source import Source

Entry = dict[str, Any]
CHANGE_ID = re.compile(r"\d{8}T\d{6}\.\d{6}Z-[0-9a-f]{8}")
MOST = 200  # entries
MOST_OF_OWNER = 20
_CHANGE = f"{JOURNAL_KEY}:change:"
_LATEST = f"{JOURNAL_KEY}:latest:"
_CLAIMS = f"{JOURNAL_KEY}:claims:"
_REPOSITORY = f"{JOURNAL_KEY}:repository:"
_SOURCE = f"{JOURNAL_KEY}:source:"
_GLOBAL = Select("NB_Global", (), ("_uuid", "name", "external_ids"))


class SiteId(NamedTuple):
    """What tells the Northbounds of two sites apart.

    A copy of a database has the uuid of the original, and a new database has no name.
    """

    name: str = ""
    uuid: str = ""


class Journal:
    """NB_Global at one moment. Each entry has a key of its own, so that runs of different owners never conflict."""

    def __init__(self, client: Client) -> None:
        rows = client.select(_GLOBAL)[0]
        self.exists = bool(rows)
        self.site = SiteId(rows[0]["name"], rows[0]["_uuid"][1]) if rows else SiteId()
        self.keys: dict[str, str] = dict(rows[0]["external_ids"][1]) if rows else {}

    def entries(self) -> dict[str, Entry]:
        """Return the recorded changes by id, oldest first."""
        entries = {key.removeprefix(_CHANGE): self._parsed(key) for key in self.keys if key.startswith(_CHANGE)}
        for change, entry in entries.items():
            if not isinstance(entry, dict) or not isinstance(entry.get("number"), int):
                raise _invalid(_CHANGE + change)
        return dict(sorted(entries.items(), key=lambda item: (item[1]["number"], item[0])))

    def has(self, change: str) -> bool:
        """Whether a change is recorded."""
        return _CHANGE + change in self.keys

    def owners(self) -> list[str]:
        """Return the owners that have a last change."""
        return sorted(key.removeprefix(_LATEST) for key in self.keys if key.startswith(_LATEST))

    def latest(self, owner: str) -> Optional[str]:
        """Return the id of the owner's last change."""
        change = self.keys.get(_LATEST + owner)
        if change is not None and not CHANGE_ID.fullmatch(change):
            raise _invalid(_LATEST + owner)
        return change

    def is_rolled_back(self, owner: str) -> bool:
        """Whether the owner's last change is a rollback."""
        return "undone" in self.entries().get(str(self.latest(owner)), {})

    def claims(self, owner: str) -> Claims:
        """Return what the documents of an owner have set where others can write too."""
        try:
            return claims_from(self._parsed(_CLAIMS + owner) if _CLAIMS + owner in self.keys else [])
        except ValueError:
            raise _invalid(_CLAIMS + owner) from None

    def set_claims(self, owner: str, claims: Claims) -> list[Operation]:
        """Return the operations that store an owner's claims."""
        return self.swap(_CLAIMS + owner, json.dumps(listed(claims)) if claims else None)

    def repository(self, owner: str) -> Optional[str]:
        """Return the repository of an owner, if it has one."""
        return self.keys.get(_REPOSITORY + owner)

    def repositories(self) -> dict[str, str]:
        """Return the repository of each owner that has one."""
        return {key.removeprefix(_REPOSITORY): name for key, name in self.keys.items() if key.startswith(_REPOSITORY)}

    def set_repository(self, owner: str, repository: Optional[str]) -> list[Operation]:
        """Return the operations that store or forget an owner's repository."""
        return self.swap(_REPOSITORY + owner, repository)

    def source(self, owner: str) -> Optional[Source]:
        """Return where the last document that `apply` has written for an owner has come from."""
        if _SOURCE + owner not in self.keys:
            return None
        fields = self._parsed(_SOURCE + owner)
        source = Source.parse(fields) if isinstance(fields, dict) else None
        if source is None:
            raise _invalid(_SOURCE + owner)
        return source

    def set_source(self, owner: str, source: Optional[Source]) -> list[Operation]:
        """Return the operations that store or forget it."""
        return self.swap(_SOURCE + owner, json.dumps(source._asdict()) if source else None)

    def set_latest(self, owner: str, change: str, alone: bool) -> list[Operation]:
        """Return the operations that make a change the owner's last one.

        :param alone: fail if the owner has made another change in the meantime.
        """
        key = _LATEST + owner
        if not alone:
            return [_mutate(map_mutations("external_ids", {key: ""}, {key: change}))]
        if self.keys.get(key) == change:
            return [_has(key, change)]
        return self.swap(key, change)

    def add(self, change: str, entry: Entry) -> list[Operation]:
        """Return the operations that record a change, and forget the oldest ones."""
        entries = self.entries()
        number = max((old["number"] for old in entries.values()), default=0) + 1
        changed_keys: dict[str, Optional[str]] = {_CHANGE + change: json.dumps({**entry, "number": number})}
        latest_to_forget = {}  # the server removes a pair only if it still has this value
        for old in _to_forget(entries, entry["owner"]):
            if "undone" in entries[old] and self.keys.get(f"{_LATEST}{entries[old].get('owner')}") == old:
                continue  # without the entry, another rollback would write the change again
            changed_keys[_CHANGE + old] = None
            if _leaves_nothing(entries[old]):
                latest_to_forget[f"{_LATEST}{entries[old].get('owner')}"] = old
        mutations = map_mutations("external_ids", self.keys, changed_keys)
        return [_mutate([*mutations, ["external_ids", "delete", _map(latest_to_forget)]])]

    def swap(self, key: str, value: Optional[str]) -> list[Operation]:
        """Return the operations that change one key, and fail if another client has changed it in the meantime."""
        old = self.keys.get(key)
        if old == value:
            return []
        change = _mutate(map_mutations("external_ids", self.keys, {key: value}))
        if old is not None:
            return [_has(key, old), change]
        # No condition says that a key is missing. But an insertion keeps an existing value, which a guard then finds.
        return [change, _has(key, str(value))]

    def create(self, operations: Iterable[Operation]) -> list[Operation]:
        """Return the operations that create NB_Global, as ovn-nbctl does, unless it exists or `operations` do that."""
        if self.exists:
            return []
        if any(operation["op"] == "insert" and operation["table"] == "NB_Global" for operation in operations):
            return []
        return [guard(_GLOBAL, []), {"op": "insert", "table": "NB_Global", "row": {}}]

    def _parsed(self, key: str) -> Any:
        try:
            return json.loads(self.keys[key])
        except (ValueError, RecursionError):
            raise _invalid(key) from None


def _to_forget(entries: Mapping[str, Entry], owner: Optional[str]) -> list[str]:
    """Return the ids of the oldest changes, which make room for a new one of an owner."""
    of_owner = [change for change, entry in entries.items() if entry.get("owner") == owner]
    oldest_of_owner = of_owner[: -(MOST_OF_OWNER - 1)]
    remaining = [change for change in entries if change not in oldest_of_owner]
    return oldest_of_owner + remaining[: -(MOST - 1)]


def _leaves_nothing(entry: Entry) -> bool:
    """Whether a change has removed all rows of its owner, and cannot be rolled back."""
    return bool(entry.get("emptied")) and not entry.get("backup_file")


def time_of(change: str) -> str:
    """Return the time in the id of a change, in the form of ISO 8601."""
    return re.sub(r"^(....)(..)(..)T(..)(..)(..).*", r"\1-\2-\3T\4:\5:\6Z", change)


def _map(values: Mapping[str, str]) -> list[Any]:
    return ["map", [list(pair) for pair in values.items()]]


def _has(key: str, value: str) -> Operation:
    return {
        **guard(Select("NB_Global", (("external_ids", "includes", _map({key: value})),), ("_uuid",)), []),
        "until": "!=",
    }


def _mutate(mutations: list[list[Any]]) -> Operation:
    return {"op": "mutate", "table": "NB_Global", "where": [], "mutations": mutations}


def _invalid(key: str) -> Conflict:
    return Conflict(
        f'NB_Global external_ids: the value of "{key}" is not valid',
        remedy="remove the key with northbound.ovn.nb_global",
        table="NB_Global",
        object=key,
    )
