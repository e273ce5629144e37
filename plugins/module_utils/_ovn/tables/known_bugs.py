# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Bugs of OVN that a user must hear of, with the updates that have them. The hashes are those of OVN's branch main."""

from __future__ import annotations

from typing import NamedTuple

from .releases import Version


class Updates(NamedTuple):
    """The updates of OVN from `first` on, up to but not including `fixed`."""

    first: Version
    fixed: Version


class Bug(NamedTuple):
    """A bug, with the updates of each branch that have it."""

    updates: list[Updates]

    def affects(self, version: Version) -> bool:
        """Whether an update, such as (25, 3, 0), has the bug."""
        return any(updates.first <= version < updates.fixed for updates in self.updates)


# With MAC aging, a standby gateway refreshes a binding with the router's MAC address, and the physical switch learns
# the router at the wrong host (215b0a1e3).
STANDBY_SENDS_ROUTER_MAC = Bug(
    [
        Updates((24, 3, 6), (24, 3, 8)),
        Updates((24, 9, 3), (24, 9, 4)),
        Updates((25, 3), (25, 3, 3)),
        Updates((25, 9), (25, 9, 3)),
    ],
)
# In earlier updates, bindings expire while they are in use (e1ab41ee3, ab4433837), and the router buffers only four
# packets until it has the next one.
AGING_LOSES_PACKETS = Bug(
    [Updates((22, 9), (24, 3, 6)), Updates((24, 9), (24, 9, 3)), *STANDBY_SENDS_ROUTER_MAC.updates]
)
# ovn-controller gives no valid answer to a DNS query with an additional record (b7fe2c8b1).
NO_ANSWER_WITH_EDNS = Bug(
    [
        Updates((22, 3), (22, 3, 6)),
        Updates((22, 6), (23, 3, 3)),
        Updates((23, 6), (23, 6, 3)),
        Updates((23, 9), (23, 9, 2)),
    ],
)
# ovn-northd writes an advertised route once for each reason to announce it, and the Southbound rejects its transaction.
ROUTE_FOR_EACH_REASON = Bug([Updates((25, 3), (25, 3, 2)), Updates((25, 9), (25, 9, 1))])
# A stateful ACL in a switch stops the packets to the fabric that EVPN connects to it.
STATEFUL_ACL_STOPS_EVPN = Bug([Updates((26, 3), (26, 3, 2))])
# If one of several load balancers with the same switches gets or loses one, ovn-northd can change the datapath group of
# all their flows. No update has a fix yet.
CONFUSES_SWITCHES_OF_BALANCERS = Bug([Updates((26, 3), (99,))])
