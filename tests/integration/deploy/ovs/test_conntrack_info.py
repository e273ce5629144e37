# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""internal_host_info returns the connections that Open vSwitch tracks for the workloads of a host."""

from __future__ import annotations

from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.pauses import without_pauses
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.traffic.ping import ping


def test_ping(directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    daemon = northd(directory, nb, sb)
    host = IsolatedChassis(directory, sb, "h1")
    nb.ctl("ls-add", "web", "--", "acl-add", "web", "from-lport", "1", "ip", "allow-related")
    for number in (1, 2):
        name, mac, address = f"web-{number}", f"02:00:00:00:01:1{number}", f"10.1.0.1{number}"
        nb.ctl("lsp-add", "web", name, "--", "lsp-set-addresses", name, f"{mac} {address}")
        host.module("vif", {"name": name, "iface_id": name, "netns": name, "mac": mac, "addresses": [f"{address}/24"]})
    assert host.module("internal_host_info", {"name": "connections"})["connections"] == []

    ping(host, "web-1", "10.1.0.12")
    found = host.module("internal_host_info", {"name": "connections"})["connections"]
    ends = {(row["port"], row["protocol"], row["source"], row["destination"], row["number"]) for row in found}
    assert ("web-1", "icmp", "10.1.0.11", "10.1.0.12", 8) in ends

    with without_pauses():
        assert "connection tracking" in host.module("controller_info", {})["checked"]
    host.run(
        program("ovs-appctl"),
        "-t",
        str(host.directory / f"ovs-vswitchd.{host.vswitchd.pid}.ctl"),
        "dpctl/ct-set-maxconns",
        "1",
    )
    with without_pauses():
        (full,) = host.module("controller_info", {})["findings"]
    assert (full["code"], full["seen"].partition(" of ")[2]) == ("conntrack_full", "1 entries.")
    command = full["remedy"].partition("the output of ")[2].partition(",")[0].split()
    control = str(host.directory / f"ovs-vswitchd.{host.vswitchd.pid}.ctl")
    assert "src=10.1.0.11" in host.run(program(command[0]), "-t", control, *command[1:])

    refused = host.module(
        "internal_host_info", {"name": "connections", "arguments": {"seconds": "-1"}}, fails="invalid_value"
    )
    assert refused["msg"] == "seconds: -1 must be a whole number, at least 0"
    host.controller.stop()
    host.module("internal_host_info", {"name": "connections"}, fails="ovn-controller must run on this host")
    host.stop()
    daemon.stop()
