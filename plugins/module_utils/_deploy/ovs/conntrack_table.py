# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The size and the zones of the connection tracking table."""

from __future__ import annotations

from typing import Optional

from ..._base.errors import TaskError
from ..._base.program.run import PATIENCE, Run, run_checked
from ..._base.untrusted_files import read_text


def is_zone_of_port(name: str) -> bool:
    """Return whether ovn-controller's name of a zone is that of a logical port, and not of a router or switch."""
    return not name.endswith(("_dnat", "_snat"))


def fill(run: Run, is_userspace: bool) -> Optional[dict[str, int]]:
    """Return how many connections the datapath tracks, and the limit; `None` if they cannot be read.

    The kernel tracks those of its own datapath.
    """
    try:
        if is_userspace:
            count = run_checked(run, ["ovs-appctl", PATIENCE, "dpctl/ct-get-nconns", "netdev@ovs-netdev"], TaskError)
            limit = run_checked(run, ["ovs-appctl", PATIENCE, "dpctl/ct-get-maxconns", "netdev@ovs-netdev"], TaskError)
        else:
            count = read_text("/proc/sys/net/netfilter/nf_conntrack_count")
            limit = read_text("/proc/sys/net/netfilter/nf_conntrack_max")
        return {"count": int(count), "limit": int(limit)}
    except (TaskError, OSError, ValueError):
        return None
