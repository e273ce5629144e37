# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""internal_host_info with the answers of container runtimes. The scenario workloads has real containers."""

from __future__ import annotations

import json
import os
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.runner import run_module

MISSING = "echo 'Error: no such container' >&2; exit 125"
OFF = "echo 'Cannot connect to the Docker daemon' >&2; exit 1"


def answer(pid: int) -> str:
    """A runtime that has each container."""
    return f"echo '{json.dumps([{'Id': 'c0ffee', 'State': {'Pid': pid}}])}'"


def install(runtimes: Path, **scripts: str) -> None:
    """Write the programs."""
    for name, script in scripts.items():
        (runtimes / name).write_text(f"#!/bin/sh\n{script}\n")
        (runtimes / name).chmod(0o755)


def test_runtimes(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    ovs = Ovsdb(directory, schemas("vswitch")[0])
    ovs.ctl(
        "add-br",
        "br-int",
        "--",
        "add-port",
        "br-int",
        "pod1",
        "--",
        "set",
        "Interface",
        "pod1",
        "external_ids={iface-id=web-1,container_id=c0ffee}",
    )
    ovs.ctl(
        "add-port",
        "br-int",
        "pod2",
        "--",
        "set",
        "Interface",
        "pod2",
        "external_ids={iface-id=web-2,docker_endpoint=7ea}",
    )
    runtimes = directory / "bin"
    runtimes.mkdir()

    def ask(name: str = "web", fails: str = "") -> dict[str, object]:
        result = run_module(
            "internal_host_info", {"db": ovs.unix, "name": "containers", "arguments": {"names": [name]}}, fails=fails
        )
        return result if fails else result["containers"][0]

    path = os.environ["PATH"]
    monkeypatch.setenv("PATH", str(runtimes))
    nothing = {"name": "web", "exists": False, "runtime": None, "id": None, "pid": None, "ports": []}
    assert ask() == nothing, "no runtime is installed"
    install(runtimes, podman=MISSING, docker=OFF)
    assert ask(fails="ovsdb_error")["msg"] == "docker container inspect web: Cannot connect to the Docker daemon"
    install(runtimes, docker=MISSING)
    assert ask() == nothing
    install(runtimes, podman=answer(os.getpid()), docker=OFF)
    assert ask() == {
        "name": "web",
        "exists": True,
        "runtime": "podman",
        "id": "c0ffee",
        "pid": os.getpid(),
        "ports": ["web-1"],
    }
    networks = {"ovn": {"EndpointID": "7ea"}, "bridge": {"EndpointID": ""}}
    install(
        runtimes,
        podman=MISSING,
        docker=(
            f"echo '{json.dumps([{'Id': 'dec0de', 'State': {'Pid': 0}, 'NetworkSettings': {'Networks': networks}}])}'"
        ),
    )
    assert ask() == {
        "name": "web",
        "exists": True,
        "runtime": "docker",
        "id": "dec0de",
        "pid": None,
        "ports": ["web-2"],
    }
    for name in ("--help", "web; id", "a/b", ""):
        assert "is not a valid name of a container" in str(ask(name, fails="invalid_value")["msg"])
    monkeypatch.setenv("PATH", path)
    ovs.stop()
