# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find why the connections that the sender opens itself end in it, or leave it with a wrong address."""

from __future__ import annotations

from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.probe.records import (
    OWN_SILENT,
    OWN_STALLED,
    PacketRole,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault

from .sightings import Observed
from .steps import first_fault
from .workloads import misdirected, sender


def blocked_sender(observed: Observed) -> Optional[Fault]:
    """Return the first fault that the sender's own connections show."""
    return first_fault(SENDER_STEPS, observed)


def _packets_do_not_leave(observed: Observed) -> Optional[Fault]:
    if not observed.sent.own or observed.requests(PacketRole.OWN):
        return None
    host = sender(observed)
    evidence = f"It has its address and a route, but nothing passes its interface {host.place.interface}"
    errors = set(observed.sent.own) - {OWN_SILENT}
    if errors:
        evidence += f"; its socket reports: {min(errors)}"
    text = f"The packets of {host.name} do not leave it."
    return Fault(Code.SENDER_BLOCKED, text, f"{evidence}.", _check_firewall(host.name), host.chassis)


def _packets_have_another_mac(observed: Observed) -> Optional[Fault]:
    requests = observed.requests(PacketRole.OWN)
    if not requests:
        return None
    return misdirected(sender(observed), requests[0].packet, observed.packet.destination_mac)


def _packets_have_another_source(observed: Observed) -> Optional[Fault]:
    requests = observed.requests(PacketRole.OWN)
    if not requests or observed.answers(PacketRole.OWN):
        return None
    host = sender(observed)
    used = requests[0].packet.source
    if used == host.address:
        return None
    return Fault(
        Code.SENDER_ROUTE,
        f"{host.name} sends from {used}, which gets no answers, instead of {host.address}, which does.",
        f"Its routes choose this address, and its packets pass {host.place.interface} with it.",
        (
            f"Let {host.name} prefer {host.address}, or add {used} to addresses and port_security of the port, "
            "and to ACLs."
        ),
        host.chassis,
    )


def _all_connections_stall(observed: Observed) -> Optional[Fault]:
    if set(observed.sent.own) != {OWN_STALLED}:
        return None
    name = observed.path.sender.logical_port
    return stalls(f"The handshakes of {name} succeed, and its next packets are not acknowledged.")


def _answers_are_dropped(observed: Observed) -> Optional[Fault]:
    if not observed.answers(PacketRole.OWN) or OWN_STALLED in observed.sent.own:
        return None
    host = sender(observed)
    return Fault(
        Code.SENDER_BLOCKED,
        f"The answers reach {host.name}, which drops them.",
        f"They pass its interface {host.place.interface}, but its socket gets none.",
        f"{_check_firewall(host.name)} Check rp_filter, too.",
        host.chassis,
    )


SENDER_STEPS = (
    _packets_do_not_leave,
    _packets_have_another_mac,
    _packets_have_another_source,
    _all_connections_stall,
    _answers_are_dropped,
)


def _check_firewall(name: str) -> str:
    return f"Check the firewall and the routing rules in {name}: nft list ruleset; ip rule."


def stalls(evidence: str) -> Fault:
    """Return where a connection ends whose first packets pass."""
    remedy = (
        "Check whether both directions pass the same routers, rules that match TCP flags or sizes, the MTU, "
        "and whether the service accepts connections."
    )
    return Fault(Code.STALLS, "Connections stall after the handshake.", evidence, remedy)
