# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The sandbox and ovn-trace do no harm to their host, and report its faults at once."""

from __future__ import annotations

import json
import os
import signal
import subprocess
import sys
import time
from contextlib import ExitStack, closing
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue, TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import Connection
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import DaemonFailed, is_running
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.site import wait_for_rows
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import build, ovn_trace
from ansible_collections.northbound.ovn.tests.support.sandboxes import install, site
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT, TASK_TIMEOUT

NEWEST = list(suites())[-1]
STATE = """
import json, os, subprocess, time
from pathlib import Path
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import Daemons, NotIsolated
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT
try:
    with Daemons(subprocess.run, time.monotonic() + TASK_TIMEOUT) as daemons:
        pid = daemons.start(daemons.folder, ["sleep", "infinity"])
        process = Path(f"/proc/{pid}")
        wait_for(lambda: process.joinpath("comm").read_text() == "sleep\\n", "the program runs")
        print(json.dumps({
            "alone": os.readlink(process / "ns/net") != os.readlink("/proc/self/ns/net"),
            "privileged": "CapPrm:\\t0000000000000000" not in process.joinpath("status").read_text(),
            "yields": os.getpriority(os.PRIO_PROCESS, pid) > min(os.nice(0), 18)
            and process.joinpath("oom_score_adj").read_text() == "1000\\n",
        }))
except NotIsolated as e:
    print(json.dumps({"refused": "could change the routes of this host" in e.message}))
"""
MODULE = """
import json, sys
from ansible_collections.northbound.ovn.tests.support.runner import run_module
print(run_module(sys.argv[1], json.loads(sys.argv[2]), fails="daemon_failed")["msg"])
"""
NO_USERS, NO_NETWORKS = (f"echo 0 >/proc/sys/user/max_{kind}_namespaces" for kind in ("user", "net"))


def environment(directory: Path) -> dict[str, str]:
    return {**os.environ, "PYTHONPATH": str(ROOT / ".cache"), "TMPDIR": str(directory)}


def as_root(directory: Path, preparation: str, *arguments: str) -> str:
    """Run Python as root of namespaces that stand for a host, and return its output."""
    command = [
        "unshare",
        "--user",
        "--map-root-user",
        "--net",
        "--mount",
        "sh",
        "-ec",
        f'{preparation}\nexec "$@"',
        "sh",
        sys.executable,
        "-c",
        *arguments,
    ]
    return subprocess.run(
        command, env=environment(directory), stdout=subprocess.PIPE, text=True, check=True, timeout=COMMAND_TIMEOUT
    ).stdout


@pytest.mark.parametrize(
    ("preparation", "expected"),
    [
        ("", {"alone": True, "yields": True}),
        (NO_USERS, {"alone": True, "yields": True}),
        (f"{NO_USERS}; {NO_NETWORKS}", {"alone": False, "privileged": False, "yields": True}),
        (f'{NO_USERS}; {NO_NETWORKS}; ln -s /bin/false "$TMPDIR/setpriv"; PATH="$TMPDIR:$PATH"', {"refused": True}),
    ],
    ids=["all namespaces", "no user namespaces", "no namespaces", "no namespaces and no setpriv"],
)
def test_daemons_have_no_privileges_in_the_network_of_the_host(
    directory: Path, preparation: str, expected: dict[str, bool]
) -> None:
    assert json.loads(as_root(directory, preparation, STATE)).items() >= expected.items()


@pytest.mark.parametrize("options", ["size=72k", "size=400k", "nr_inodes=4"])
@pytest.mark.slow
def test_full_directory_is_named(
    directory: Path, tmp_path: Path, monkeypatch: pytest.MonkeyPatch, options: str
) -> None:
    install(NEWEST, monkeypatch)
    ports = [
        {"name": f"p{number}", "addresses": [f"02:00:00:00:00:{number:02x} 10.1.0.{number}"]}
        for number in range(1, 200)
    ]
    (tmp_path / "network.json").write_text(json.dumps({"logical_switches": [{"name": "s", "ports": ports}]}))
    args = {"src": str(tmp_path / "network.json"), "from": "p1", "to": "p2", "timeout": TASK_TIMEOUT}
    message = as_root(directory, f'mount -t tmpfs -o {options} tmpfs "$TMPDIR"', MODULE, "trace_info", json.dumps(args))
    assert message.startswith(f"in the sandbox: the temporary directory {directory} has too little space")


def test_daemon_that_ends_stops_the_wait_for_a_database(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    with ExitStack() as stack:
        daemons, created = stack.enter_context(site(NEWEST, {}))
        southbound, inner = (
            stack.enter_context(closing(created.client("OVN_Southbound"))),
            stack.enter_context(daemons.inner()),
        )
        fifo = directory / "end"
        os.mkfifo(fifo)
        inner.start(inner.folder, ["sh", "-c", f"cat {fifo}; echo out of memory"])
        assert southbound.schema  # the next request is the wait
        receive = Connection._receive

        def end_daemon_and_receive(connection: Connection, deadline: float) -> list[Any]:
            monkeypatch.setattr(Connection, "_receive", receive)
            fifo.write_text("")
            return receive(connection, deadline)

        monkeypatch.setattr(Connection, "_receive", end_daemon_and_receive)
        with pytest.raises(DaemonFailed, match=r"^in the sandbox: sh has ended: out of memory$"):
            wait_for_rows(southbound, Select("Chassis", (), ("name",)), [{"name": "never"}])
        assert daemons.left > 10


def test_only_errors_of_the_copy_name_it() -> None:
    with ExitStack() as stack:
        daemons, created = stack.enter_context(site(NEWEST, {}))
        southbound = stack.enter_context(closing(created.client("OVN_Southbound")))
        with pytest.raises(TaskError, match=r"^in the sandbox: unix:"):
            southbound.select(Select("Chassis", (), ("color",)))
        with pytest.raises(InvalidValue, match=r"^to: missing$"), daemons.explained():
            raise InvalidValue("to: missing")


def test_server_that_misses_the_deadline_names_the_timeout() -> None:
    with ExitStack() as stack:
        daemons, created = stack.enter_context(site(NEWEST, {}))
        os.kill(created.pid, signal.SIGSTOP)
        stack.callback(os.kill, created.pid, signal.SIGCONT)
        daemons.deadline = time.monotonic() + 0.5
        with (
            pytest.raises(TaskError, match=r"^in the sandbox: .* does not respond in time; raise timeout"),
            daemons.explained(),
        ):
            stack.enter_context(closing(created.client("OVN_Southbound"))).select(Select("Chassis", (), ("name",)))


@pytest.mark.slow
def test_ovn_trace_ends_with_a_killed_task(directory: Path) -> None:
    """The backends of the load balancer need a second ovn-trace, which reads corrected flows from the task."""
    running, own = Site(directory, NEWEST), directory / "tmp"
    own.mkdir()
    many = {
        "from": {"switches": ["web"]},
        "to": {"addresses": ["10.3.0.100"]},
        "protocol": "tcp",
        "destination_ports": [80],
        "expect": "allow",
    }
    where = {
        "remotes": running.sb.remotes,
        "executable": ovn_trace(NEWEST),
        "nb_remotes": running.nb.remotes,
        "answer_by": "simulation",
        "timeout": TASK_TIMEOUT,
    }
    command = [sys.executable, "-c", MODULE, "reachability", json.dumps({**where, "expectations": [many] * 500})]

    def pids() -> list[int]:
        return [int(text) for path in own.glob("*/*.pid") if (text := path.read_text())]

    try:
        build(running)
        with subprocess.Popen(command, env=environment(own)) as task:
            try:
                wait_for(lambda: len(pids()) == 2, "both ovn-trace processes run")
                started = pids()
            finally:
                task.send_signal(signal.SIGKILL)
        wait_for(
            lambda: not any(map(is_running, started)) and not list(own.iterdir()),
            "the processes and their files are gone",
        )
    finally:
        running.stop()
