# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the devices of workloads that have lost their ingress filter, with the program of ovn-ingress-filter."""

from __future__ import annotations

import json
import os
import sys

from ..._base.errors import few
from ..._base.program.run import Run
from ..._ovn.fault import Code, Fault, Stops
from ..ovs.finding import Results

_PROGRAM = "/usr/local/libexec/ovn/ingress_filter.py"


def unfiltered_devices(run: Run) -> list[str]:
    """Return the devices that are known to lack the filter. A new device gets some seconds to receive it."""
    if not os.path.exists(_PROGRAM):
        return []
    code, output, _error = run([sys.executable, "-BS", _PROGRAM, "check"])
    if code:  # Open vSwitch does not respond, or the program is of a release without this command
        return []
    return list(json.loads(output))


def check(run: Run) -> Results:
    """Yield one fault for all devices without the filter."""
    devices = unfiltered_devices(run)
    if devices:
        text = "Packets of workloads reach this host directly, bypassing all ACLs."
        seen = f"The ingress filter is missing on {few(devices)}."
        remedy = "Run: systemctl restart ovn-ingress-filter. If the fault stays, read: journalctl -u ovn-ingress-filter"
        yield Fault(Code.NO_INGRESS_FILTER, text, seen, remedy, stops=Stops.SOME)
