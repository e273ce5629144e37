# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The database schema versions of OVN's releases, for error messages that name the required release."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache

Version = tuple[int, ...]  # a release of OVN, such as (25, 3), or one of its updates, such as (25, 3, 0)

# The schema version in the first package of each release.
VERSIONS = {
    "OVN_Northbound": {
        "22.03": "6.1.0",
        "22.06": "6.3.0",
        "22.09": "6.3.0",
        "22.12": "7.0.0",
        "23.03": "7.0.0",
        "23.06": "7.0.4",
        "23.09": "7.1.0",
        "24.03": "7.3.0",
        "24.09": "7.6.0",
        "25.03": "7.11.0",
        "25.09": "7.12.0",
        "26.03": "7.18.0",
        "26.09": "7.19.0",
    },
    "OVN_IC_Northbound": {
        "22.03": "1.0.0",
        "23.03": "1.0.0",
        "24.03": "1.1.0",
        "25.03": "1.2.0",
        "26.03": "1.3.0",
        "26.09": "1.4.0",
    },
}

# Before these releases, ovn-northd can hang if a parent has several rows of a table.
SEVERAL_SINCE = {"Forwarding_Group": "24.09"}


def older(database: str, release: str, has: str) -> bool:
    """Whether a server with the schema version `has` is older than a release."""
    return parse_version(has) < parse_version(VERSIONS[database][release])


def needs(database: str, release: str, has: str) -> str:
    """Return the message for a server that is too old.

    :param release: the required release, which can be missing in `VERSIONS`.
    :param has: the server's schema version.
    """
    version = VERSIONS.get(database, {}).get(release)
    schema = f" (schema {version})" if version else ""
    return f"needs OVN {release} or newer{schema}; this server has {has}"


def release(database: str, version: str) -> str:
    """Return the newest release whose schema version is not newer than this one. Empty if all are newer."""
    known = [
        name for name, first in VERSIONS.get(database, {}).items() if parse_version(first) <= parse_version(version)
    ]
    return known[-1] if known else ""


def parse_version(text: str) -> Version:
    """Return the numbers at the start of a version such as `25.03.0`; empty if the text has another form."""
    numbers = re.match(r"[0-9]+(\.[0-9]+)*", text)
    if not numbers:
        return ()
    return tuple(int(part) for part in numbers[0].split("."))


def version_in(output: str) -> str:
    """Return the first version in a program's output, such as `25.03.0`; empty if it has none."""
    version = re.search(r"[0-9]+(\.[0-9]+)+", output)
    return version[0] if version else ""


def northd_version(options: Mapping[str, str]) -> str:
    """Return the version of ovn-northd, such as `25.03.0`, from the options of NB_Global; empty if it has never run."""
    return options.get("northd_internal_version", "").partition("-")[0]


@cache
def lacks(database: str, since: str, until: str, has: str) -> bool:
    """Whether a server with the schema version `has` is older than the release `since`, or newer than `until`.

    :param until: empty if there is no last release.
    """
    if parse_version(has) > parse_version(list(VERSIONS[database].values())[-1]):
        return bool(until)  # a release that is newer than all known ones
    server = parse_version(release(database, has))
    return server < parse_version(since) or bool(until and server > parse_version(until))
