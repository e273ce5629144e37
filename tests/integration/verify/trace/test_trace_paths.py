# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulation follows each path that load balancers, ECMP routes and routing policies give a packet."""

from __future__ import annotations

import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, closing
from itertools import product
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.addressing import Request, resolve
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.program import Program, TracedServer
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.report import members
from ansible_collections.northbound.ovn.plugins.module_utils._verify.trace.tracer import Traced, Tracer
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import ovn_trace

Row = dict[str, Any]
BACKENDS = [f"10.8.0.{number}:80" for number in (1, 2, 3)]
SHARED = "10.1.0.50 10.8.0.0/16"  # addresses that each host can have
FIREWALLS = ["fw-1", "fw-2"]


def _switch(name: str, routers: list[str], hosts: dict[str, str]) -> Row:
    ports: list[Row] = [
        {"name": f"{port}-up", "type": "router", "addresses": ["router"], "options": {"router-port": port}}
        for port in routers
    ]
    entries = {host: f"02:00:00:00:00:{ip[-2:]} {ip}" for host, ip in hosts.items()}
    return {
        "name": name,
        "ports": ports
        + [{"name": host, "addresses": [own], "port_security": [f"{own} {SHARED}"]} for host, own in entries.items()],
    }


def _router(name: str, networks: list[list[str]], hops: list[str], **more: Any) -> Row:
    ports = [
        {"name": f"{name}-{side}", "mac": f"02:00:00:00:0{name[1]}:0{side}", "networks": own}
        for side, own in enumerate(networks)
    ]
    return {
        "name": name,
        "ports": ports,
        "static_routes": [{"ip_prefix": "10.8.0.0/16", "nexthop": hop} for hop in hops],
        **more,
    }


# Both routers have the same logical flow for their routes.
NETWORK = {
    "load_balancers": [
        {"name": "shop", "protocol": "tcp", "vips": {"10.96.0.1:80": ",".join(BACKENDS)}},
        {
            "name": "large",
            "protocol": "tcp",
            "vips": {"10.96.0.2:80": ",".join(f"10.8.0.1:{port}" for port in range(1, 4098))},
        },
    ],
    "logical_switches": [
        {
            **_switch("clients", ["r1-0"], {"vm": "10.1.0.11", "neighbor": "10.1.0.12", "standby": "10.1.0.13"}),
            "load_balancer": ["shop", "large"],
        },
        _switch("transit", ["r1-1", "r2-0"], {}),
        _switch("firewalls", ["r2-1"], {"fw-1": "10.3.0.21", "fw-2": "10.3.0.22", "fw-3": "10.3.0.23"}),
    ],
    "logical_routers": [
        _router("r1", [["10.1.0.1/24"], ["10.2.0.1/24"]], ["10.2.0.2", "10.2.0.3"]),
        _router(
            "r2",
            [["10.2.0.2/24", "10.2.0.3/24"], ["10.3.0.1/24"]],
            ["10.3.0.21", "10.3.0.22"],
            policies=[
                {
                    "priority": 10,
                    "match": "tcp.dst == 22 && pkt.mark == 0",
                    "action": "reroute",
                    "nexthops": ["10.3.0.22", "10.3.0.23"],
                }
            ],
        ),
    ],
}


@pytest.fixture(name="site", params=suites())
def _site(request: pytest.FixtureRequest, directory: Path) -> Iterator[Site]:
    site = Site(directory, request.param)
    run_accepting("topology", {"remotes": site.nb.remotes, "document": NETWORK})
    site.settle()
    yield site
    site.stop()


def _run(command: list[str], **options: Any) -> tuple[int, str, str]:
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    return done.returncode, done.stdout, done.stderr


def _ends(paths: list[Traced]) -> list[tuple[Any, ...]]:
    return sorted(
        (
            traced.backend,
            *(one["member"] for one in members(traced.path)),
            *(output.port for output in traced.verdict.outputs),
        )
        for traced in paths
    )


def test_each_combination_is_traced_with_two_processes(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    with ExitStack() as stack:
        southbound = stack.enter_context(closing(site.sb.client()))
        network, program = (
            Network(southbound),
            Program(_run, ovn_trace(site.release), TracedServer((site.sb.unix,)), southbound),
        )
        started = Mock(wraps=program.daemon)
        monkeypatch.setattr(program, "daemon", started)

        def tracer(member: int) -> Tracer:
            daemon = stack.enter_context(closing(program.daemon(["new"], member)))
            return stack.enter_context(closing(Tracer(southbound, network, program, ["new"], member, daemon.trace)))

        def paths(to: str, port: int = 80) -> list[Traced]:
            return own.paths(resolve(network, Request("vm", to, "tcp", destination_port=port), own.neighbor))

        own = tracer(1)
        assert _ends(paths("neighbor")) == [(None, "neighbor")]
        assert _ends(paths("10.1.0.50")) == [(None, "neighbor"), (None, "standby")]
        assert started.call_count == 1
        found = _ends(paths("10.96.0.1"))
        assert [traced[:3] for traced in found] == list(product(BACKENDS, (1, 2), (1, 2)))
        assert sorted(traced[3] for traced in found) == sorted(FIREWALLS * 6)
        assert sorted(traced[-1] for traced in _ends(paths("10.8.0.9", 22))) == ["fw-2"] * 4 + ["fw-3"] * 4
        assert [(traced.verdict.verdict, "at most 4096" in traced.verdict.reason) for traced in paths("10.96.0.2")] == [
            ("unknown", True)
        ]
        assert started.call_count == 2
        own = tracer(2)
        assert [traced[:3] for traced in _ends(paths("10.96.0.1"))] == [(backend, 2, 2) for backend in BACKENDS]
