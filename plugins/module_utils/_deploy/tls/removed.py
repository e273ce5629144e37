# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CA's record of removed hosts.

A name has generations, and the subject of each certificate contains its generation. Removing a host locks out all
generations so far, so the CA needs no list of issued certificates. A new host with that name gets the next generation.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping

from ..._base.errors import InvalidValue
from ..._base.untrusted_files import read_text

FILE_NAME = "removed.json"

Removed = Mapping[str, int]  # the number of generations that are locked out, by canonical common name


def canonical_name(common_name: str) -> str:
    """Return the form in which OpenSSL compares names."""
    return " ".join(common_name.lower().split())


def read_removed(directory: str) -> Removed:
    """Read the record in a CA directory."""
    path = os.path.join(directory, FILE_NAME)
    if not os.path.exists(path):
        return {}
    try:
        return {name: int(count) for name, count in json.loads(read_text(path)).items()}
    except (AttributeError, TypeError, ValueError) as e:
        raise InvalidValue(f"{path} is damaged: {e}", remedy="restore it from another central host") from e


def merge_removed(records: Iterable[Removed]) -> Removed:
    """Combine the records of several copies of the CA. A host can have missed a removal."""
    merged: dict[str, int] = {}
    for record in records:
        for name, count in record.items():
            merged[name] = max(int(count), merged.get(name, 0))
    return merged
