# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find OpenFlow settings that stop packets, and that the Open vSwitch database does not show."""

from __future__ import annotations

import re
from collections.abc import Iterator

from ..._base.program.run import PATIENCE, Run
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.controller_status import Status, integration_bridge, mappings

_CONFIG = re.compile(r"^ (\d+)\(.*\n +config: +.*\b(NO_FWD|NO_RECV)\b", re.MULTILINE)
_SETTINGS = {"NO_FWD": ("sends nothing to", "forward"), "NO_RECV": ("accepts nothing from", "receive")}


def blocked_ports(run: Run, status: Status) -> Iterator[Fault]:
    """Yield the interfaces that `ovs-ofctl mod-port` has blocked."""
    networks = {bridge: network for network, bridge in mappings(status["external_ids"]).items()}
    for bridge in sorted({integration_bridge(status["external_ids"]), *networks}.intersection(status["bridges"])):
        flags = dict(_CONFIG.findall(run(["ovs-ofctl", PATIENCE, "dump-ports-desc", bridge])[1]))
        for one in (one for one in status["interfaces"] if one["bridge"] == bridge and str(one["ofport"]) in flags):
            flag = flags[str(one["ofport"])]
            text, setting = _SETTINGS[flag]
            seen, remedy = (
                f"Its OpenFlow port has the flag {flag}.",
                f"Run: ovs-ofctl mod-port {bridge} {one['ofport']} {setting}",
            )
            yield Fault(
                Code.PORT_BLOCKED,
                f"{bridge} {text} {one['name']}.",
                seen,
                remedy,
                stops=Stops.SOME,
                port=one["external_ids"].get("iface-id"),
                network=networks.get(bridge),
            )


def physical_flows(run: Run, status: Status) -> Iterator[Fault]:
    """Yield the bridges of physical networks without a flow, and add those in which one has dropped packets to
    `status`.

    OVN installs no flows there.
    """
    for network, bridge in mappings(status["external_ids"]).items():
        code, flows, _error = (
            run(["ovs-ofctl", PATIENCE, "dump-flows", bridge]) if bridge in status["bridges"] else (1, "", "")
        )
        if not code and " actions=" not in flows:
            text, remedy = (
                f"Bridge {bridge} has no flows, so it drops all packets.",
                f"Run: ovs-ofctl add-flow {bridge} priority=0,actions=NORMAL",
            )
            yield Fault(
                Code.BRIDGE_EMPTY,
                text,
                f'It connects the physical network "{network}".',
                remedy,
                stops=Stops.SOME,
                network=network,
            )
        if re.search(r"n_packets=[1-9].* actions=drop$", flows, re.MULTILINE):
            status.setdefault("dropping", []).append(bridge)
