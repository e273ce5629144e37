# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The examples in the documentation of every module for OVN databases, run by ansible-playbook on real servers."""

from __future__ import annotations

import importlib
import os
import re
import shutil
import subprocess
import sys
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.ovn import Site, northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import (
    CACHE,
    ROOT,
    oldest_and_newest,
    program,
    program_of,
    schemas,
    suites,
)
from ansible_collections.northbound.ovn.tests.support.runner import INCOMPLETE, REMOVALS, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import build, nbctl, ovn_trace
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.nightly
_GROUPS = yaml.safe_load((ROOT / "meta" / "runtime.yml").read_text())["action_groups"]
# The schema of each module's database.
_SCHEMAS = {"nb": "ovn-nb", "sb": "ovn-sb", "ic": "ovn-ic-nb", "all": "ovn-nb"}
# these need a whole network
TRACES = ["capture_point_info", "failure_test", "path_info", "reachability", "topology_preview", "trace_info"]
SCHEMAS = {
    module: schema
    for group, schema in _SCHEMAS.items()
    for module in _GROUPS[group]
    if isinstance(module, str) and module not in TRACES
}
MODULES = list(SCHEMAS)
# The rows that examples need but do not create.
_WEB = "external_ids:name=web external_ids:logical-switch=20ec65cc-e892-4855-adc1-8d5044260347"
BEFORE: dict[str, list[str]] = {
    "chassis_info": ["chassis-add", "hv1", "geneve", "192.0.2.1"],
    "logical_router_static_route": ["lr-add", "edge"],
    "nb_info": ["ls-add", "web", "--", "set", "Logical_Switch", "web", "external_ids:owner=shop"],
    "port_binding_info": (
        f"chassis-add hv1 geneve 192.0.2.1 -- --id=@web create Datapath_Binding tunnel_key=1 {_WEB}"
        " -- create Port_Binding logical_port=web-1 datapath=@web tunnel_key=1"
    ).split(),
}
# these also read the Southbound
BOTH = ["chassis_drain", "internal_encap_info", "network", "network_info", "port_pool", "stale_chassis"]
_MAPPING = " -- set Chassis gw1 other_config:ovn-bridge-mappings=public:br-ex"
# The other databases that examples use with their default remotes, and their content.
OTHERS = {
    "OVN_Southbound": (
        "ovn-sb",
        " -- ".join(f"chassis-add {name} geneve 192.0.2.{n}" for n, name in enumerate(("hv9", "hv7", "gw1"), 1))
        + _MAPPING,
    ),
    "Open_vSwitch": (
        "vswitch",
        "--id=@b create Bridge name=br-int -- add Open_vSwitch . bridges @b -- add-port br-int web-1 tag=5",
    ),
}
PLAY = [
    {
        "name": "Run the examples",
        "hosts": "all",
        "gather_facts": False,
        "strategy": "ansible.builtin.free",  # each module has its own host, and they run independently
        "module_defaults": {f"group/northbound.ovn.{group}": {"remotes": "{{ nb_remotes }}"} for group in _SCHEMAS},
        "tasks": [{"name": "Include the examples", "ansible.builtin.include_tasks": "{{ inventory_hostname }}.yml"}],
    }
]


@pytest.fixture
def servers(directory: Path) -> Iterator[dict[str, Ovsdb]]:
    """Start a server for every module."""
    started: dict[str, Ovsdb] = {}
    for name, schema in SCHEMAS.items():
        started[name] = Ovsdb(directory, oldest_and_newest(schema)[-1])
        if name in BEFORE:
            started[name].ctl(*BEFORE[name])
    yield started
    for server in started.values():
        server.stop()


@pytest.fixture
def others(directory: Path) -> Iterator[dict[str, Ovsdb]]:
    """Start a server for every other database."""
    started: dict[str, Ovsdb] = {}
    for name, (schema, command) in OTHERS.items():
        started[name] = Ovsdb(directory, schemas(schema)[0])
        started[name].ctl(*command.split())
    yield started
    for server in started.values():
        server.stop()


def _examples(name: str, others: dict[str, Ovsdb]) -> list[dict[str, Any]]:
    module = importlib.import_module(f"ansible_collections.northbound.ovn.plugins.modules.{name}")
    tasks: list[dict[str, Any]] = yaml.safe_load(module.EXAMPLES)
    assert any(f"northbound.ovn.{name}" in task for task in tasks), f"{name} has no example that uses it"
    for task in tasks:
        arguments = task.get(f"northbound.ovn.{name}") or {}
        if arguments.get("database") in others:
            arguments["remotes"] = others[arguments["database"]].remotes
        if name in BOTH and arguments:
            arguments["sb_remotes"] = others["OVN_Southbound"].remotes
    return tasks


def _run_first(server: Ovsdb, tasks: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Run the tasks before the first one that needs Ansible in this process, which is faster.

    Return the others, at least one.
    """
    for number, task in enumerate(tasks[:-1]):
        module, arguments = next((key, value) for key, value in task.items() if key != "name")
        if not module.startswith("northbound.ovn.") or set(task) != {"name", module} or "{{" in str(task):
            return tasks[number:]
        run_module(module.rpartition(".")[2], {"remotes": server.remotes, **(arguments or {})})
    return tasks[-1:]


def _play(
    directory: Path, hosts: dict[str, dict[str, Any]], tasks: dict[str, list[dict[str, Any]]], path: str = ""
) -> None:
    """Run the tasks of each host, with the directory `path` first in PATH. Fail if a task fails or warns."""
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (directory / "hosts.yml").write_text(yaml.safe_dump({"all": {"vars": local, "hosts": hosts}}))
    (directory / "play.yml").write_text(yaml.safe_dump(PLAY))
    for name, listed in tasks.items():
        (directory / f"{name}.yml").write_text(yaml.safe_dump(listed))
    environment = {**ansible(directory), "PATH": os.pathsep.join(filter(None, [path, os.environ["PATH"]]))}
    environment["HOME"] = str(directory)  # for backups
    command = [program("ansible-playbook"), "--forks=4", "--inventory=hosts.yml", "play.yml"]
    done = subprocess.run(
        command, cwd=directory, env=environment, capture_output=True, text=True, timeout=COMMAND_TIMEOUT, check=False
    )
    output = done.stdout + done.stderr
    recap = dict(re.findall(r"^(\w+) +: .*failed=(\d+)", done.stdout, re.MULTILINE))
    assert recap == dict.fromkeys(tasks, "0"), output
    assert done.returncode == 0, output
    expected = (*INCOMPLETE, *REMOVALS, "peer_not_consented", "template_variables_removed")
    warnings = [
        line for line in output.splitlines() if "WARNING" in line and not any(f"[{code}]" in line for code in expected)
    ]
    assert not warnings
    assert "DEPRECAT" not in output


@pytest.mark.needs_sid
def test_examples(directory: Path, servers: dict[str, Ovsdb], others: dict[str, Ovsdb], sb: Ovsdb) -> None:
    hosts = {name: {"nb_remotes": server.remotes} for name, server in servers.items()}
    with ExitStack() as stack:
        for name, southbound in (("sync", sb), ("stale_chassis", others["OVN_Southbound"])):
            (directory / name).mkdir()
            stack.callback(northd(directory / name, servers[name], southbound).stop)
        _play(directory, hosts, {name: _run_first(server, _examples(name, others)) for name, server in servers.items()})


def test_examples_of_traces(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    release = list(suites())[-1]
    site = Site(directory, release)
    build(site)
    nbctl(
        site,
        "ls-add dev",
        "lsp-add dev dev-1",
        'lsp-set-addresses dev-1 "02:00:00:00:03:01 10.4.0.11"',
        "pg-add prod db-1 db-2",
        "lrp-set-gateway-chassis edge-public gw2 10",
    )
    for number, chassis in enumerate(("gw1", "gw2", "hv1"), 1):
        site.sb.ctl("chassis-add", chassis, "geneve", f"192.0.2.{number}")
        site.sb.ctl("set", "Chassis", chassis, "other_config:ovn-bridge-mappings=physnet1:br-ex")
    site.sb.ctl("lsp-bind", "db-1", "hv1")
    for server, name in ((site.nb, "network.yml"), (site.nb, "northbound.db.gz"), (site.sb, "southbound.db.gz")):
        shutil.copyfile(server.file, directory / name)  # these options also take a database
    suite = suites()[release]
    compiler = {
        "northd": program_of(suite, "ovn-northd"),
        "schema": str(CACHE / "schemas" / suite / "ovn-sb.ovsschema"),
    }
    tasks = {name: _examples(name, {}) for name in TRACES}
    for name in TRACES:
        for task in tasks[name]:
            if task.get(f"northbound.ovn.{name}"):
                more = (
                    {"remotes": site.nb.remotes, **compiler}
                    if name == "topology_preview"
                    else {"nb_remotes": site.nb.remotes}
                )
                task[f"northbound.ovn.{name}"].update(more)
    try:
        _play(
            directory,
            {name: {"nb_remotes": site.sb.remotes} for name in TRACES},
            tasks,
            str(Path(ovn_trace(release)).parent),
        )
    finally:
        site.stop()
