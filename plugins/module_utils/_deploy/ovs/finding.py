# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults of a chassis as the result `findings` of controller_info, which `health` and `explain` both read."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Union

from ..._ovn.command import commands_in
from ..._ovn.fault import Code, Fault, Stops, Trait

DEPLOY = "the northbound.ovn.deploy playbook"
Results = Iterator[Union[Fault, str]]  # of checks: a fault, or the name of what is fine


def to_finding(fault: Fault) -> dict[str, Any]:
    """Return a fault as an element of `findings`."""
    return {
        "code": fault.code.value,
        "text": fault.text,
        "seen": fault.seen,
        "remedy": fault.remedy,
        "stops": fault.stops.value if fault.stops else None,
        "port": fault.port,
        "network": fault.network,
        "peer": fault.peer,
        "daemon": fault.daemon,
        "commands": [command.to_result() for command in fault.commands],
    }


def from_finding(finding: Mapping[str, Any]) -> Fault:
    """Return the fault that an element of `findings` describes."""
    return Fault(
        Code(finding["code"]),
        finding["text"],
        finding["seen"],
        finding["remedy"],
        stops=Stops(finding["stops"]),
        port=finding["port"],
        network=finding["network"],
        peer=finding["peer"],
        daemon=finding["daemon"],
        commands=commands_in(finding),
    )


def problems(faults: Iterable[Fault]) -> list[str]:
    """Return the faults of the daemons and the configuration as texts."""
    return [fault.message for fault in faults if _is_up_to_the_host(fault)]


def _is_up_to_the_host(fault: Fault) -> bool:
    if fault.code is Code.NO_FLOWS and fault.network:  # another controller may manage the flows of a provider bridge
        return False
    return not fault.code.has(Trait.NOT_UP_TO_THE_HOST)
