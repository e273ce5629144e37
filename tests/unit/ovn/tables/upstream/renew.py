# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write keys.txt from the tags of a checkout of OVN: python3 tests/unit/ovn/tables/upstream/renew.py CHECKOUT

A release reads a key if the manual page of this or an earlier release describes it, and its source contains the name.
Few names are put together in the source; for these, the page alone counts.
"""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

OLDEST = (22, 3, 0)
PAGES = {"ovn-nb.xml": "OVN_Northbound", "ovn-ic-nb.xml": "OVN_IC_Northbound", "controller/ovn-controller.8.xml": ""}
SOURCES = [f"{directory}/*.[ch]" for directory in ("controller", "ic", "lib", "northd")]
Place = tuple[str, ...]


def git(*arguments: str) -> str:
    """Run git in the checkout. It fails without output for a file that a release lacks, or without a match."""
    return subprocess.run(["git", "-C", sys.argv[1], *arguments], capture_output=True, check=False).stdout.decode(
        errors="replace"
    )


def documented(tag: str) -> set[Place]:
    """Return the keys that the manual pages of a release describe, each with its database, table and column."""
    found: set[Place] = set()
    for page, database in PAGES.items():
        text = git("show", f"{tag}:{page}")
        if not database:
            keys = re.findall(
                r"<dt><code>external_ids:([^<\s]+)</code></dt>|<code>external_ids:(ct-zone-range)</code>", text
            )
            found |= {("Open_vSwitch", "Open_vSwitch", "external_ids", one or other) for one, other in keys}
        for table in re.findall(r"<table name=.*?</table>", text, re.DOTALL):
            name = table.split('"')[1]
            found |= {
                (database, name, *column) for column in re.findall(r'<column name="(\w+)"\s+key="([^"]+)"', table)
            }
    return found


def main() -> None:
    """Entry point."""
    versions = sorted(
        tuple(map(int, tag[1:].split("."))) for tag in git("tag").split() if re.fullmatch(r"v\d+\.\d+\.\d+", tag)
    )
    series = sorted({version[:2] for version in versions if version >= OLDEST})
    pages, literals = {}, {}
    for version in (version for version in versions if version >= OLDEST):
        tag = f"v{version[0]}.{version[1]:02}.{version[2]}"
        pages[version] = documented(tag)
        literals[version] = set(
            re.findall(r'"([^"\s]+)"', git("grep", "-hE", '"[A-Za-z0-9_:-]+"', tag, "--", *SOURCES))
        )
    in_source = set().union(*literals.values())
    first: dict[Place, dict[tuple[int, ...], int]] = {}
    for version, page in pages.items():
        earlier = set().union(*(places for other, places in pages.items() if other[:2] < version[:2]))
        for place in page | {place for place in earlier if place[-1] in in_source}:
            if place[-1] in literals[version] or place[-1] not in in_source:
                first.setdefault(place, {}).setdefault(version[:2], version[2])
    lines = ["# " + " ".join(f"{major}.{minor:02}" for major, minor in series)]
    lines += [
        " ".join([".".join(place[:3]), place[3], *(str(updates.get(one, "-")) for one in series)])
        for place, updates in sorted(first.items())
    ]
    Path(__file__).with_name("keys.txt").write_text("\n".join(lines) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
