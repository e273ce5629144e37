# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The releases and names of OVN's keys that the collection declares are those of upstream's releases: see
upstream/README.md.
"""

from __future__ import annotations

from pathlib import Path

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.controller_keys import BY_KEY
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import VERSIONS
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities

HEAD, *ROWS = (
    line.split() for line in Path(__file__).with_name("upstream").joinpath("keys.txt").read_text().splitlines()
)
RELEASES = HEAD[1:]
# The first update of each release that reads a key, by place and key.
UPSTREAM = {
    (place, key): {release: int(first) for release, first in zip(RELEASES, updates) if first != "-"}
    for place, key, *updates in ROWS
}
# The release of declarations without another one. Whether a server has these tables and columns, its schema tells.
OLDEST = "23.03"
# Manual pages describe these keys later than the first release that reads them.
DESCRIBED_LATE = {"svc_monitor_mac"}
# The schema of the interconnection does not tell these releases apart.
INTERCONNECTION = {"ic_probe_interval", "vxlan_mode"}


def test_keys_of_ovn_controller() -> None:
    known = {
        key: updates for (place, key), updates in UPSTREAM.items() if place == "Open_vSwitch.Open_vSwitch.external_ids"
    }
    assert set(known) == set(BY_KEY)
    wrong = []
    for name, updates in known.items():
        for release in RELEASES:
            first = updates.get(release)
            reads = [BY_KEY[name].read_by(f"{release}.{update}") for update in range(10)]
            if reads != [first is not None and update >= first for update in range(10)]:
                wrong.append(f"{name} in {release}: upstream reads it since update {first}")
    assert not wrong


def test_keys_of_the_northbound() -> None:
    wrong = []
    supported = [release for release in RELEASES if release in VERSIONS["OVN_Northbound"]]
    for entity in entities():
        for column in entity.columns:
            for name, key in (column.keys or {}).items():
                updates = UPSTREAM.get((f"{entity.database}.{entity.table}.{column.name}", name))
                if updates is None or name in DESCRIBED_LATE | (
                    INTERCONNECTION if entity.database == "OVN_IC_Northbound" else set()
                ):
                    continue
                reading = [release for release in supported if release in updates]
                since, until = (
                    max(key.since, *({column.since, entity.since} - {OLDEST}), ""),
                    key.until or supported[-1],
                )
                if (since, until) != (reading[0], reading[-1]):
                    wrong.append(
                        f"{entity.table}.{column.name}:{name}: declared {since} to {until}, "
                        f"upstream {reading[0]} to {reading[-1]}"
                    )
    assert not wrong
