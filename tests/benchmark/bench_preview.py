# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure how long the module topology_preview takes to find the connections that a new ACL opens, in the network of
bench_isolation.py.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_preview.py [--groups N] [--size N]`.
"""

from __future__ import annotations

import argparse
import shutil
import sys
import tempfile
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.bench_isolation import RULES, SIZE, network
from ansible_collections.northbound.ovn.tests.benchmark.payload import build
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, program_of, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace

SSH = {"direction": "to-lport", "priority": 1002, "match": "outport == @g0 && tcp.dst == 22", "action": "allow"}


def main() -> None:
    """Create the network and add an ACL to its document."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--groups", type=int, default=50, help="port groups, a multiple of 10")
    parser.add_argument("--size", type=int, default=SIZE, help="ports in each group")
    given = parser.parse_args()
    groups, size = given.groups, given.size
    release, suite = list(suites().items())[-1]
    schemas = CACHE / "schemas" / suite
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    northbound = Ovsdb(directory, schemas / "ovn-nb.ovsschema", suite=suite)
    try:
        document = network(groups, size)
        options = {"remotes": northbound.remotes, "owner": "bench", "timeout": 1200}
        run_module("topology", {**options, "document": document})
        document["port_groups"][0]["acls"].append(SSH)
        programs = {
            "executable": ovn_trace(release),
            "northd": program_of(suite, "ovn-northd"),
            "schema": str(schemas / "ovn-sb.ovsschema"),
        }
        figure, found = build("topology_preview").run({**options, **programs, "document": document})
    finally:
        northbound.stop()
        shutil.rmtree(directory)
    print(f"OVN {release}, {groups * size} ports, {groups * RULES} ACLs: {found['summary']}")
    print(f"  {figure.cpu:.1f} CPU seconds, {figure.wall:.1f} s elapsed, {figure.peak / 1e6:.0f} MB")


if __name__ == "__main__":
    main()
