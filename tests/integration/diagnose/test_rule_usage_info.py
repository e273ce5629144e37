# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""internal_host_info counts the real packets of each rule."""

from __future__ import annotations

from contextlib import ExitStack
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import wait_for_flows


def test_used_and_unused_acl(directory: Path, nb: Ovsdb, sb: Ovsdb) -> None:
    with ExitStack() as stack:
        stack.callback(northd(directory, nb, sb).stop)
        host = IsolatedChassis(directory, sb, "h1")
        stack.callback(host.stop)
        nb.ctl(
            "ls-add",
            "web",
            "--",
            "lsp-add",
            "web",
            "web-1",
            "--",
            "lsp-set-addresses",
            "web-1",
            "02:00:00:00:01:11 10.1.0.11",
        )
        for name, match in (("no-ping", "icmp4"), ("no-telnet", "tcp.dst == 23")):
            nb.ctl("--log", f"--name={name}", "acl-add", "web", "from-lport", "1", match, "drop")
        host.module(
            "vif",
            {
                "name": "web-1",
                "iface_id": "web-1",
                "netns": "web-1",
                "mac": "02:00:00:00:01:11",
                "addresses": ["10.1.0.11/24"],
            },
        )
        nb.ctl("--wait=hv", "sync")
        wait_for_flows()
        inside = ("ip", "netns", "exec", "web-1")
        host.run(*inside, "ip", "neighbor", "add", "10.1.0.12", "lladdr", "02:00:00:00:01:12", "dev", "web-1")
        host.run(*inside, "ping", "-n", "-c", "3", "-i", "0.2", "-W", "0.2", "10.1.0.12", check=False)
        names = {row["_uuid"][1][:8]: row["name"] for row in nb.rows("ACL")}

        def usage() -> tuple[dict[str, int], object]:
            arguments = {"log": str(host.directory / "ovn-controller.out")}
            result = host.module("internal_host_info", {"name": "rule_usage", "arguments": arguments})
            assert not result["changed"]
            return {names[rule]: count["packets"] for rule, count in result["rules"].items() if rule in names}, result[
                "senders"
            ]

        wait_for(
            lambda: usage() == ({"no-ping": 3, "no-telnet": 0}, {"no-ping": {"10.1.0.11": 3}}), "the pings are counted"
        )
