# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the devices of workloads that have lost their ingress filter, with the program of ovn-ingress-filter."""

from __future__ import annotations

import json
import os
import sys
from collections.abc import Iterator

from ..._base.program.run import Run
from ..._base.text import few
from ..._ovn.command import on_host, playbook
from ..._ovn.fault import Code, Fault, Stops

_PROGRAM = "/usr/local/libexec/ovn/ingress_filter.py"


def check(run: Run) -> Iterator[Fault]:
    """Yield one fault for all devices without the filter. A new device gets some seconds to receive it."""
    if not os.path.exists(_PROGRAM):
        return
    code, output, error = run([sys.executable, "-BS", _PROGRAM, "check"])
    if code:
        reason = error.strip().rpartition("\n")[2]
        yield Fault(
            Code.INGRESS_FILTER_UNKNOWN,
            "It is unknown whether the devices of workloads have their ingress filter.",
            f"The check of the ingress filter fails with status {code}: {reason}",
            "Install the programs of this release.",
            stops=Stops.SOME,
            commands=(playbook("deploy"),),
        )
    elif devices := json.loads(output):
        yield Fault(
            Code.NO_INGRESS_FILTER,
            "Packets of workloads reach this host directly, bypassing all ACLs.",
            f"The ingress filter is missing on {few(devices)}.",
            "Restart its service. If the fault stays, read: journalctl -u ovn-ingress-filter.",
            stops=Stops.SOME,
            commands=(on_host("systemctl", "restart", "ovn-ingress-filter"),),
        )
