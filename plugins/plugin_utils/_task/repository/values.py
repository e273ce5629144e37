# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare two versions of a file by their values, so that formatting and the edits of others do not matter. Pure."""

from __future__ import annotations

import hashlib
from collections.abc import Iterator
from functools import lru_cache
from itertools import product
from math import prod
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.load import decoded, parsed_yaml

_DIGITS = 6  # of a hash; it is only compared with those of other changed values
_MOST_COMBINATIONS = 1000  # of the lists in one entry


def changed_values(name: str, old: bytes, new: bytes) -> set[str]:
    """Return a short hash of each value that only one version has. A missing file is empty."""
    before = _parsed(name, old)
    after = _parsed(name, new)
    changed = set(_values(name, before)) ^ set(_values(name, after))
    if not changed and before != after:
        changed = {f"{name}: order"}
    return {hashlib.sha256(ascii(value).encode()).hexdigest()[:_DIGITS] for value in changed}


@lru_cache(maxsize=8)  # each version is compared with the one before and the one after it
def _parsed(name: str, content: bytes) -> Any:
    """Return a document, or the lines of any other file."""
    if name.endswith((".yml", ".yaml", ".json")):
        try:
            return parsed_yaml(decoded(content, name), name) or []
        except InvalidValue:
            pass
    return content.splitlines()


def _values(path: str, data: Any) -> Iterator[str]:
    """Return each key and value with its path. An entry of a list counts as a whole, unless it has a name."""
    if isinstance(data, dict):
        for key, value in data.items():
            yield f"{path}/{key}"
            yield from _values(f"{path}/{key}", value)
    elif isinstance(data, list):
        for entry in data:
            if isinstance(entry, dict) and "name" in entry:
                yield from _values(f"{path}/{entry['name']}", entry)
            else:
                yield from (f"{path}: {sorted(_values('', part))}" for part in _combinations(entry))
    else:
        yield f"{path}: {data}"


def _combinations(entry: Any) -> list[Any]:
    """Split an entry with lists, so that a rule which gets one more port still contains its earlier version."""
    if not isinstance(entry, dict):
        return [entry]
    lists = {key: value for key, value in entry.items() if isinstance(value, list) and value}
    if prod(map(len, lists.values())) > _MOST_COMBINATIONS:
        return [entry]
    return [{**entry, **dict(zip(lists, items))} for items in product(*lists.values())]
