# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Single points of failure, and their lines in a health report."""

from __future__ import annotations

from collections.abc import Iterable
from enum import Enum
from typing import NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few


class Loss(Enum):
    """The thing that fails with a host. The values are part of the report."""

    DATABASE = "database"
    NORTHD = "ovn-northd"
    CHASSIS = "chassis"
    RELAY = "relay"
    GATEWAY = "gateway"
    BACKENDS = "backends"
    CA = "ca"
    BACKUP = "backup"


class Risk(NamedTuple):
    """One consequence of losing a host. `subject` names the database, chassis or gateway."""

    host: str
    loss: Loss
    subject: str

    def to_result(self) -> dict[str, str]:
        """Return an element of `risks`."""
        return {"host": self.host, "loses": self.loss.value, "subject": self.subject}


_CONSEQUENCES = {
    Loss.DATABASE: "stops {subjects}, so nothing can change, and routers learn no new neighbors.",
    Loss.NORTHD: "leaves no ovn-northd to apply changes.",
    Loss.CHASSIS: "leaves {subjects} without a Southbound server. Check ovn_sb_remotes, and run deploy.",
    Loss.RELAY: "leaves no Southbound relay.",
    Loss.GATEWAY: "stops {subjects}. A router needs two gateway chassis, and BFD to a third chassis.",
    Loss.BACKENDS: (
        "loses a share of the connections to {subjects} until you drain or remove its backends. To do without that, "
        "a load balancer needs a health check, three chassis, and ovn-watcher on another host."
    ),
    Loss.CA: "loses the CA, unless you have saved /etc/ovn/pki. By default, every central host has a copy.",
    Loss.BACKUP: "loses the recent backups, unless you have saved them, as with backup -e ovn_backup_fetch=DIR.",
}


def risk_texts(risks: Iterable[Risk]) -> list[str]:
    """Return one sentence for the hosts whose loss has the same consequence."""
    subjects: dict[tuple[Loss, str], list[str]] = {}
    for risk in risks:
        subjects.setdefault((risk.loss, risk.host), []).append(risk.subject)

    hosts: dict[str, list[str]] = {}
    for (loss, host), names in subjects.items():
        hosts.setdefault(_CONSEQUENCES[loss].format(subjects=few(sorted(names))), []).append(host)
    return [f"a failure of {' or '.join(names)} {consequence}" for consequence, names in hosts.items()]
