# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A network with three backends, on a site whose tests write the results of the health checks themselves."""

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import Daemon
from ansible_collections.northbound.ovn.tests.support.runner import run_module

WATCHER = Path(__file__).resolve().parents[2] / "roles/ovn_northd/files/ovn-watcher.py"
BACKENDS = ("web-1", "web-2", "web-3")
ADDRESSES = {f"web-{number}": f"10.1.0.1{number}" for number in range(1, 6)}


def pool_network(*backends: str, **changes: Any) -> dict[str, Any]:
    """Return a network with a client, and two load balancers that have the same backends."""
    workloads = {name: {"address": ADDRESSES[name], "groups": ["web"]} for name in backends or BACKENDS}
    return {
        "name": "shop",
        "subnets": {"main": {"cidr": "10.1.0.0/24"}},
        "workloads": {"client": {"address": "10.1.0.5", "groups": ["clients"]}, **workloads},
        "load_balancers": {
            "website": {"port": 80, "subnet": "main", "address": "10.1.0.80", "to": {"group": "web"}},
            "admin": {"port": 81, "subnet": "main", "address": "10.1.0.81", "to": {"group": "web"}},
        },
        "security_groups": {
            "web": [{"direction": "ingress", "protocol": "tcp", "ports": [80, 81]}],
            "clients": [{"direction": "egress"}],
        },
        **changes,
    }


class PoolSite(Site):
    """Each backend `web-N` runs on the chassis `hvN`, which has no daemons."""

    def task(self, module: str, fails: str | None = "", check: bool = False, **options: Any) -> dict[str, Any]:
        """Run a module that uses both databases."""
        remotes = {"remotes": self.nb.remotes, "sb_remotes": self.sb.remotes}
        return run_module(module, {**remotes, **options}, fails=fails, check=check, warnings=True)

    def backend(self, workload: str, state: str, **options: Any) -> dict[str, Any]:
        """Run the module backend."""
        return self.task("backend", **{"network": "shop", "workload": workload, "state": state, **options})

    def register(self, *names: str) -> None:
        """Register chassis."""
        for name in names:
            self.sb.ctl("--may-exist", "chassis-add", name, "geneve", f"127.0.1.{len(self.sb.rows('Chassis')) + 1}")

    def start(self, *backends: str) -> None:
        """Let backends run, and pass their health checks."""
        self.settle()
        for name in backends:
            chassis = name.replace("web-", "hv")
            self.register(chassis)
            self.sb.ctl("--may-exist", "lsp-bind", name, chassis, "--", "set", "Port_Binding", name, "up=true")
        self.report("online", *backends)

    def report(self, status: str, *backends: str) -> None:
        """Write the result of the health checks, as the chassis of the backends would."""
        self.settle()
        for name in backends:
            where = [["logical_port", "==", name]]
            (updated,) = self.sb.transact(
                {"op": "update", "table": "Service_Monitor", "where": where, "row": {"status": status}}
            )
            assert updated["count"]

    def accuse(self, chassis: str, witness: str) -> None:
        """Let a witness claim the sentinel of a chassis. Its own chassis ends the accusation."""
        self.settle()
        sentinel = f"northbound.ovn-sentinel-{chassis}"
        self.sb.ctl("--if-exists", "lsp-unbind", sentinel, "--", "lsp-bind", sentinel, witness)

    def used(self) -> list[str]:
        """Return the backends to which the logical flows of the website send new connections."""
        for _round in range(2):  # ovn-northd can read the first request before a status
            self.settle()
        actions = " ".join(flow["actions"] for flow in self.sb.rows("Logical_Flow") if "backends=" in flow["actions"])
        return [name for name, address in ADDRESSES.items() if f"{address}:80" in actions]

    def states(self) -> dict[str, str]:
        """Return the states of the website's backends, as network_info has them."""
        (website,) = [row for row in self.task("network_info")["load_balancers"] if row["name"] == "website"]
        return {backend["workload"]: backend["state"] for backend in website["backends"]}


def watcher(site: Site, name: str = "ovn-watcher") -> Daemon:
    """Start a watcher."""
    return Daemon([sys.executable, "-I", "-B", WATCHER, site.nb.unix, site.sb.unix], site.directory, name, lambda: True)
