# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The errors about the ends of a question that are answers: each becomes the cause."""

from __future__ import annotations

from ...._base.errors import NotFound, TaskError
from ...._base.text import printable
from ...._ovn.fault import Code, Fault
from ...._verify.trace.causes import (
    NoCommonIpVersion,
    NoRouterOnSwitch,
    UnannouncedBalancer,
    UnclaimedVirtualAddress,
    UnknownNeighbor,
)
from .phrases import capitalized

CLAIM_VIRTUAL_ADDRESS = "Check which parent should hold the address, and the service that moves it, such as keepalived."
# The errors of the trace have no remedy, or one that names options of the module trace_info.
_REMEDIES: dict[type[TaskError], str] = {
    NoRouterOnSwitch: (
        "Check the address. If it is in another subnet, check the port of type router of the switch, or add one."
    ),
    UnclaimedVirtualAddress: CLAIM_VIRTUAL_ADDRESS,
    UnannouncedBalancer: "Add the load balancer to a router of the switch, or give it an address outside the subnet.",
    NoCommonIpVersion: "Both hosts need an address of the same IP version in the column addresses of their ports.",
    UnknownNeighbor: "Correct the address, or set the column addresses of the port to those that its host uses.",
}


class UnknownAddress(NotFound):
    """No row has the address to which a host outside OVN sends."""


class NoAddress(NotFound):
    """Hosts outside OVN have no address for the receiver."""

    code = Code.NO_ADDRESS.value


class NoService(NotFound):
    """A Kubernetes Service lacks the port."""

    code = Code.NO_SERVICE.value


class RouterDisabled(NotFound):
    """The router with the address of the receiver is disabled."""

    code = Code.ROUTER_DISABLED.value


class HostFailed(NotFound):
    """A host has not told the port of its container. `details` has its error."""

    code = Code.HOST_FAILED.value


def cause_of_error(error: TaskError) -> Fault:
    """Return the cause if an end does not exist, or is not unique."""
    text = printable(error.problem)
    if not (error.object and text.startswith(error.object)):  # a name keeps its spelling
        text = capitalized(text)
    seen = str(error.details) if isinstance(error, HostFailed) else ""
    remedy = _REMEDIES.get(type(error)) or capitalized(printable(error.remedy or ""))
    return Fault(Code(error.code), f"{text}.", seen, remedy)
