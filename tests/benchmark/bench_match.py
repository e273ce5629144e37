# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how many match expressions the checker reads per second, on one CPU and without a cache.

The benchmark counts CPU time, so other load on the machine has little effect. Run it with `make bench`, or
`tools/env python tests/benchmark/bench_match.py`.
"""

from __future__ import annotations

import sys
import time
from collections.abc import Callable
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.check import check
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.match.task import Matches
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.acl import ACL

SECONDS = 2.0
WANTED = 20_000
TYPICAL = (
    "outport == @web && ip4 && tcp.dst == 443",
    "outport == @web && ip4.src == $admins && tcp.dst == {22, 443}",
    'inport == "web-1" && ip4.src == 10.1.0.0/16 && udp.dst == 53',
    "outport == @pg_8f1f7b2c && ip4 && ip4.src == 0.0.0.0/0 && icmp4",
    "inport == @pg_8f1f7b2c && ip6",
    "outport == @a1234 && (ip4.dst == 10.0.0.5 || ip6.dst == 2001:db8::5) && tcp",
    "ip4.src == $web_ip4 && 1024 <= tcp.dst <= 2048",
    "outport == @db && ip4.src == {10.1.0.11, 10.1.0.12, 10.1.0.13} && tcp.dst == 5432 && ct.new",
)


def rate(work: Callable[[str], object]) -> float:
    """Return the number of calls per second."""
    done = 0
    start = time.process_time()
    while time.process_time() - start < SECONDS:
        for text in TYPICAL:
            work(text)
        done += len(TYPICAL)
    return done / (time.process_time() - start)


def check_with_warnings(text: str) -> None:
    """Check one match as a task does before it contacts a server, with warnings."""
    Matches().add(ACL, ACL.column("match"), text, "", "to-lport")


def main() -> None:
    """Print the rates, and fail if the checker would slow down large documents."""
    checked, whole = rate(check), rate(check_with_warnings)
    print(f"matches checked: {checked:,.0f} per second")
    print(f"matches checked with warnings: {whole:,.0f} per second")
    if checked < WANTED:
        sys.exit(f"fewer than {WANTED:,} per second")


if __name__ == "__main__":
    main()
