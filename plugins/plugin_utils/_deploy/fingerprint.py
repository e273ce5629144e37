# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The fingerprint of a role for one host. `deploy` skips a role only if it has completed with the same one."""

from __future__ import annotations

import hashlib
import json
import os
from collections.abc import Mapping
from pathlib import Path

_SINGLE_FILES = ("galaxy.yml", "playbooks/deploy.yml")


def fingerprints(collection: Path, variables: Mapping[str, Mapping[str, str]]) -> dict[str, str]:
    """Return the fingerprint of each role. Roles use each other, so each has the files of all.

    :param variables: by role, its variables that the inventory or the command line sets.
    """
    sources = _checksum_of_sources(str(collection))
    result = {}
    for role, values in variables.items():
        result[role] = hashlib.sha256(json.dumps([sources, role, values], sort_keys=True).encode()).hexdigest()
    return result


def _checksum_of_sources(collection: str) -> str:
    paths = [f"{collection}/{name}" for name in _SINGLE_FILES]
    for directory, _subdirectories, names in os.walk(f"{collection}/roles"):
        if os.path.basename(directory) != "__pycache__":
            paths += [f"{directory}/{name}" for name in names]
    checksum = hashlib.sha256(json.dumps(_checksums_of_plugins(collection)).encode())
    for path in sorted(filter(os.path.isfile, paths)):
        with open(path, "rb") as file:
            checksum.update(path.removeprefix(collection).encode() + b"\0" + file.read() + b"\0")
    return checksum.hexdigest()


def _checksums_of_plugins(collection: str) -> list[str]:
    """Return what an installed collection records. The order of its list depends on the release of ansible-core."""
    listing = Path(collection, "FILES.json")
    files = json.loads(listing.read_bytes())["files"] if listing.exists() else []
    return sorted(
        file["chksum_sha256"] for file in files if file["ftype"] == "file" and file["name"].startswith("plugins")
    )
