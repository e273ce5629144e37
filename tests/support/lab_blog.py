# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The service of deploy-an-application.md in the scenario lost_hosts. `app-N` runs on hN, and its customers on r1."""

from __future__ import annotations

import json
import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import networks_of
from ansible_collections.northbound.ovn.tests.support.lab_site import LabSite, eventually, guide_block

_PAGE = "guides/deploy-an-application.md"
_PROGRAM = "/usr/local/lib/customers.py"
_ADDRESSES = ["203.0.113.80", "2001:db8::80"]
_UPLINK = {
    "network": "public",
    "gateway": ["203.0.113.254/24", "2001:db8::1/64"],
    "addresses": ["203.0.113.10-203.0.113.99", "2001:db8::10-2001:db8::99"],
    "dns": [],
}


class Visits(list[dict[str, Any]]):
    """The connections of the customers."""

    @property
    def servers(self) -> set[str]:
        """The backends that have answered."""
        return {visit["server"] for visit in self} - {None}

    @property
    def lost(self) -> list[dict[str, Any]]:
        """The connections that have failed, whether new or open."""
        return [visit for visit in self if visit["error"]]

    @property
    def seconds_of_loss(self) -> float:
        """The time from the first new connection that has failed to the last one."""
        starts = [visit["start"] for visit in self.lost if not visit["server"]]
        return float(max(starts) - min(starts)) if starts else 0


class Blog:
    """The network of the guide, with both IP versions."""

    def __init__(self, site: LabSite) -> None:
        self._site = site
        program = (site.scenario / "files/customers.py").read_text()
        for host in ("h1", "h2", "h3", "r1"):
            site.shell(host, f"printf %s {shlex.quote(program)} > {_PROGRAM}")
        site.shell("r1", "ip address replace 2001:db8::1/64 dev ext0 nodad")

    def define(self, *backends: str) -> None:
        """Apply the network with these workloads."""
        network = networks_of(f"docs/{_PAGE}")["blog"]
        network["subnets"]["main"]["cidr"] = ["10.5.0.0/24", "fd00:5::/64"]
        network["load_balancers"]["www"]["address"] = _ADDRESSES
        network.update(uplink=_UPLINK, workloads={name: {"groups": ["app"]} for name in backends})
        self._site.module("c1", "network", **network, wait="hv")

    def start(self, *backends: str) -> None:
        """Start the machines and their services, and wait until they serve."""
        for name in backends:
            host = f"h{name[-1]}"
            self._site.module(host, "vif", port=name)
            unit = f"[Service]\nExecStart=ip netns exec {name} python3 {_PROGRAM} serve {name}\n"
            self._site.shell(host, f"printf '{unit}' > /etc/systemd/system/blog.service; systemctl daemon-reload")
            self._site.shell(host, "systemctl restart blog")
        eventually(lambda: {self.states()[name] for name in backends}, {"online"})

    def update(self) -> None:
        """Run the play of the guide. Ansible enters each workload's network namespace through its host."""
        site = self._site
        hosts = {}
        for number in (1, 2, 3):
            python = f"/usr/local/bin/python-app-{number}"
            script = f'#!/bin/sh\\nexec nsenter --net=/run/netns/app-{number} python3 "$@"\\n'
            site.shell(f"h{number}", f"printf '{script}' > {python}; chmod +x {python}")
            hosts[f"app-{number}"] = {"ansible_host": f"{site.prefix}-h{number}", "ansible_python_interpreter": python}
        site.set_group("blog_app", **hosts)
        site.set_group("lab", *hosts)  # it has the connection variables
        (site.directory / "update.yml").write_text(
            yaml.safe_dump(yaml.safe_load(guide_block(_PAGE, "Update the servers", "yaml")))
        )
        site.run("ansible-playbook update.yml")
        site.set_group("blog_app")
        site.set_group("lab")

    def wait_until_idle(self, backend: str) -> None:
        """Wait until a backend has no open connection."""
        eventually(lambda: self._site.shell(f"h{backend[-1]}", f"ss --net {backend} -Htn state established"), "")

    def serve_for_a_while(self) -> None:
        """Wait until another 400 connections have begun, which is ten seconds of customers."""

        def opened() -> int:
            return int(self._site.shell("r1", "nstat -asz TcpActiveOpens").split()[-2])

        target = opened() + 400
        eventually(lambda: opened() >= target)

    def _read(self) -> dict[str, Any]:
        output = self._site.module("c1", "network_info", network="blog")
        return dict(json.loads(output[output.index("=> {") + 3 :]))

    def states(self) -> dict[str, str]:
        """Return the state of each backend; `mixed` while the IP versions differ."""
        states: dict[str, str] = {}
        for balancer in self._read()["load_balancers"]:
            for backend in balancer["backends"]:
                is_same = states.get(backend["workload"], backend["state"]) == backend["state"]
                states[backend["workload"]] = backend["state"] if is_same else "mixed"
        return states

    def gateway(self) -> str:
        """Return the active gateway chassis."""
        return str(self._read()["gateways"][0]["active"])

    @contextmanager
    def customers(self) -> Iterator[Visits]:
        """Keep connecting during a block. The list has the connections afterward."""
        site = self._site
        for address in _ADDRESSES:
            eventually(lambda address=address: site.works("r1", f"timeout 5 bash -c '</dev/tcp/{address}/80'"))
        unit = "--unit=customers --collect -p RuntimeMaxSec=1200 -p StandardOutput=truncate:/run/customers.json"
        site.shell("r1", f"systemd-run {unit} python3 {_PROGRAM} connect {' '.join(_ADDRESSES)}")
        visits = Visits()
        try:
            self.serve_for_a_while()
            yield visits
        finally:
            site.shell("r1", "systemctl stop customers")
        visits += json.loads(site.shell("r1", "cat /run/customers.json"))
        print(f"lost {len(visits.lost)} of {len(visits)} connections, new ones for {visits.seconds_of_loss:.1f} s")
