# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fault of a chassis, as the playbooks `health` and `explain` both report it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from typing import NamedTuple, Optional, Union

PACKETS, CHANGES, SOME = "packets", "changes", "some"
DEPLOY = "the playbook northbound.ovn.deploy"
# These faults depend on other hosts, cables or traffic, so they must not stop the deployment or the upgrade of this
# host.
_EXTERNAL = ("no_link", "tunnel_down", "tunnel_address", "port_moves", "port_blocked", "bridge_empty", "conntrack_full")


class Finding(NamedTuple):
    """A fault, its evidence and its remedy. The module `controller_info` documents the fields."""

    code: str
    text: str
    seen: str
    remedy: str
    stops: str
    port: Optional[str] = None
    network: Optional[str] = None
    peer: Optional[str] = None

    @property
    def message(self) -> str:
        """All sentences."""
        return f"{self.text} {self.seen} {self.remedy}"


Results = Iterator[Union[Finding, str]]  # of checks: a fault, or the name of what is fine


def problems(findings: Iterable[Finding]) -> list[str]:
    """Return the faults of the daemons and the configuration as texts."""
    return [one.message for one in findings if one.code not in _EXTERNAL]
