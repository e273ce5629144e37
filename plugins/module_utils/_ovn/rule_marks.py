# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The mark with which an ACL of the module `network` has its rule as the user has written it. Pure."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from typing import Any, NamedTuple, Optional

from . import marks
from .values import listed

ADDRESS = "address"
INTERNET = "internet"
# The keys of an entry of `from`, `to` and `except`, each with the kind of its values. Expectations have the plural.
KIND_OF_KEY = {
    "group": "group",
    "groups": "group",
    "subnet": "subnet",
    "subnets": "subnet",
    "workload": "workload",
    "workloads": "workload",
    "addresses": ADDRESS,
    "address_set": "address set",
    INTERNET: INTERNET,
}


class WrittenRule(NamedTuple):
    """A rule of a security group, with its keys as they were written."""

    group: str
    keys: Mapping[str, Any]

    def mark(self) -> str:
        """Return the value of `marks.RULE`."""
        return json.dumps({**self.keys, "group": self.group}, sort_keys=True, default=str)

    def ends(self, key: str) -> Iterator[tuple[str, str]]:
        """Return kind and name of all that `from`, `to` or `except` names."""
        for entry in listed(self.keys.get(key)):
            if not isinstance(entry, Mapping):
                yield INTERNET if entry == INTERNET else ADDRESS, str(entry)
                continue
            for word, names in entry.items():
                if word == INTERNET:
                    yield INTERNET, INTERNET
                else:
                    yield from ((KIND_OF_KEY.get(word, ADDRESS), str(name)) for name in listed(names))


def mark_of(acl: Mapping[str, Any]) -> str:
    """Return the mark with the rule of an ACL; empty if it has none."""
    return str((acl.get("external_ids") or {}).get(marks.RULE, ""))


def rule_in(mark: str) -> Optional[WrittenRule]:
    """Return the rule in a mark; `None` for any other text."""
    try:
        keys = json.loads(mark)
    except (ValueError, RecursionError):
        return None
    if not isinstance(keys, dict) or not isinstance(keys.get("group"), str):
        return None
    group = keys.pop("group")
    return WrittenRule(group, keys)
