# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The upgrades that OVN supports, and the releases that need preparation."""

from __future__ import annotations

from dataclasses import dataclass

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis.controller_keys import STT_UNTIL, release

FIRST_LTS = (22, 3)


def next_lts(old: tuple[int, int]) -> tuple[int, int]:
    """The next release with long-term support (LTS). There is one in March of every second year."""
    return next((year, 3) for year in range(FIRST_LTS[0], old[0] + 3, 2) if (year, 3) > old)


def can_roll(old: str, new: str) -> bool:
    """Whether ovn-controller of the new release supports the databases of the old one, so that chassis can be upgraded
    first.

    OVN supports this from an LTS to all releases up to the next LTS, and from any other release to the next LTS only.
    """
    one = release(old)
    other = release(new)
    if one == other:
        return True
    is_lts = one >= FIRST_LTS and one[0] % 2 == 0 and one[1] == 3
    return one >= FIRST_LTS and (one < other <= next_lts(one) if is_lts else other == next_lts(one))


@dataclass(frozen=True)
class Barrier:
    """A release past which a deployment can only be upgraded after preparation.

    :param program: the source of the packages, `ovn` or `openvswitch`.
    :param until: the last release before the barrier.
    :param concerns: the feature that needs the preparation.
    :param remedy: the reason, and the preparation.
    """

    program: str
    until: str
    concerns: str
    remedy: str

    def stands_between(self, old: str, new: str) -> bool:
        """Whether an upgrade passes this release."""
        return release(old) <= release(self.until) < release(new)


# Open vSwitch 3.2 needs none, although older members cannot read its schema conversions: the upgrade converts schemas
# only after all members have the new release.
BARRIERS = (
    Barrier(
        "ovn",
        STT_UNTIL,
        "stt",
        "newer releases of OVN have no STT tunnels. Change to Geneve first, with northbound.ovn.migrate_encap",
    ),
    Barrier(
        "ovn",
        "22.09",
        "ic",
        (
            "newer releases of OVN allow no duplicate routes in the Interconnection Southbound. "
            "Upgrade ovn-ic in every zone first, and remove the duplicates"
        ),
    ),
    Barrier(
        "openvswitch",
        "2.14",
        "raft",
        (
            "older database servers cannot read the data of newer ones. Upgrade the servers by hand, "
            "with --disable-file-column-diff; see ovsdb(7)"
        ),
    ),
)
