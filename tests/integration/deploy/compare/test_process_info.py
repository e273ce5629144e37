# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module internal_process_info finds daemons, also those with mounts of their own, as containers have them."""

from __future__ import annotations

import contextlib
import json
import os
import re
import shutil
import signal
import socket
import subprocess
import threading
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.untrusted_files import Process
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare import processes
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs import json_rpc
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb, answers
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run
from ansible_collections.northbound.ovn.tests.support.programs import program, program_of, schemas, suites
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

Start = Callable[..., int]  # returns the process ID


@pytest.fixture(autouse=True)
def _wait_for_slow_daemons(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(json_rpc, "_TIMEOUT", EVENT_TIMEOUT)


def examine(pid: int, fails: str = "") -> Result:
    """Run the module as if the machine had only this process. Other tests start, pause and damage daemons."""
    assert pid in processes._process_ids()
    with mock.patch.object(processes, "_process_ids", return_value=[pid]):
        return run_module("internal_process_info", {}, fails=fails)


def found(pid: int) -> dict[str, Any]:
    [row] = examine(pid)["processes"]
    return dict(row)


@pytest.mark.slow
def test_server(nb: Ovsdb) -> None:
    row = found(nb.daemon.pid)
    assert row["control"] == str(nb.control)
    assert (row["program"], row["database"], row["file"], row["address"]) == (
        "ovsdb-server",
        "OVN_Northbound",
        str(nb.file),
        None,
    )
    assert re.fullmatch(r"\d+\.\d+\.\d+", row["release"])


@pytest.mark.slow
def test_volume(directory: Path) -> None:
    """The server knows its file by another path than the host."""
    volume, inside = directory / "volume", directory / "inside"
    volume.mkdir()
    inside.mkdir()
    run(program("ovsdb-tool"), "create-cluster", str(volume / "db"), str(schemas("ovn-sb")[0]), "tcp:127.0.0.1:6644")
    command = (
        f"mount --bind {volume} {inside} && exec {program('ovsdb-server')} --remote=punix:{directory}/sock "
        f"--unixctl={directory}/ctl {inside}/db"
    )
    server = Daemon(
        ["unshare", "--user", "--map-root-user", "--mount", "sh", "-ec", command],
        directory,
        "server",
        (directory / "ctl").exists,
    )
    row = found(server.pid)
    assert row["control"] == str(directory / "ctl")
    assert (row["database"], row["file"], row["address"]) == (
        "OVN_Southbound",
        str(volume / "db"),
        "tcp:127.0.0.1:6644",
    )
    assert row["remotes"] == [f"punix:{directory}/sock"]
    server.stop()


@pytest.fixture(name="start")
def _start(directory: Path) -> Iterator[Start]:
    """Start daemons in the `work` directory. Open vSwitch and OVN each have another run directory."""
    for name in ("work", "ovs", "ovn", "etc"):
        (directory / name).mkdir()
    run(program("ovsdb-tool"), "create", directory / "work/nb.db", schemas("ovn-nb")[0])
    with contextlib.ExitStack() as stack:

        def start(executable: str, *arguments: str, control: str, run_directory: str = f"{directory}/ovs") -> int:
            variables = [f"OVS_RUNDIR={run_directory}", f"OVN_RUNDIR={directory}/ovn", f"OVS_DBDIR={directory}/etc"]
            command = ["env", f"--chdir={directory}/work", *variables, executable, *arguments]
            if "--detach" in arguments:
                run(*command, f"--pidfile={directory}/pid", "-vsyslog:off")
                pid = int((directory / "pid").read_text())
                stack.callback(os.kill, pid, signal.SIGTERM)
                return pid
            daemon = Daemon(command, directory, "daemon", lambda: answers(directory / control))
            stack.callback(daemon.stop)
            return daemon.pid

        yield start


@pytest.mark.parametrize("options", ["", "--detach --no-chdir", "--detach"])
def test_relative_sockets_and_database(directory: Path, start: Start, options: str) -> None:
    """The second database has an absolute path, and its name sorts first."""
    run(program("ovsdb-tool"), "create", directory / "a.db", schemas("ovn-sb")[0])
    arguments = f"{options} --unixctl=nb.ctl --remote=punix:nb.sock --log-file=nb.log ../work/nb.db {directory}/a.db"
    row = found(start(program("ovsdb-server"), *arguments.split(), control="ovs/nb.ctl"))
    assert row["control"] == f"{directory}/ovs/nb.ctl"
    assert row["remotes"] == [f"punix:{directory}/ovs/nb.sock"]
    assert (row["database"], row["file"]) == ("OVN_Northbound", f"{directory}/work/nb.db")
    assert row["release"]
    assert row["listeners"] == []


def test_values_in_separate_words(directory: Path, start: Start) -> None:
    arguments = ["--unixctl", "nb.ctl", "--remote", "unix:manager.sock", "nb.db"]
    row = found(start(program("ovsdb-server"), *arguments, control="ovs/nb.ctl"))
    assert row["control"] == f"{directory}/ovs/nb.ctl"
    assert row["remotes"] == [f"unix:{directory}/ovs/manager.sock"]
    assert row["file"] == f"{directory}/work/nb.db"


def test_relative_run_directory(directory: Path, start: Start) -> None:
    row = found(start(program("ovsdb-server"), "--unixctl=nb.ctl", "nb.db", control="work/nb.ctl", run_directory="."))
    assert row["control"] == f"{directory}/work/nb.ctl"


def test_relative_control_socket_of_an_ovn_daemon(directory: Path, start: Start) -> None:
    arguments = ["--unixctl=northd.ctl", "--ovnnb-db=unix:nb.sock", "--ovnsb-db=unix:sb.sock"]
    row = found(start(program("ovn-northd"), *arguments, control="ovn/northd.ctl"))
    assert row["control"] == f"{directory}/ovn/northd.ctl"
    assert row["release"]


def test_no_control_socket(directory: Path, start: Start) -> None:
    row = found(
        start(program("ovsdb-server"), "--unixctl=none", "--remote=punix:nb.sock", "nb.db", control="ovs/nb.sock")
    )
    assert (row["control"], row["release"], row["database"]) == (None, None, "OVN_Northbound")


def test_default_database(directory: Path, start: Start) -> None:
    run(program("ovsdb-tool"), "create", directory / "etc/conf.db", schemas("vswitch")[0])
    pid = start(program("ovsdb-server"), "--unixctl=ctl", "--remote=punix:other.sock", control="ovs/ctl")
    keys = ["map", [["system-id", "hv1"]]]
    with Rpc(directory / "ovs/other.sock") as rpc:
        rpc.transact("Open_vSwitch", {"op": "insert", "table": "Open_vSwitch", "row": {"external_ids": keys}})
    result = examine(pid)
    assert result["processes"][0]["file"] == f"{directory}/etc/conf.db"
    assert result["external_ids"] == {"system-id": "hv1"}


def test_relative_tls_files(directory: Path, start: Start, ca: CertificateAuthority) -> None:
    expected = {}
    arguments = []
    for name, path in vars(ca.identity("c1")).items():
        expected[name] = str(shutil.copy(path, directory / "work" / name))
        arguments.append(f"--{name.replace('_', '-')}={name}")
    row = found(start(program("ovsdb-server"), "--unixctl=ctl", *arguments, "nb.db", control="ovs/ctl"))
    assert row["tls_files"] == expected


def test_relative_configuration_file(directory: Path, start: Start) -> None:
    configured = {"remotes": {"punix:nb.sock": {}}, "databases": {"nb.db": {}}}
    (directory / "etc/config.json").write_text(json.dumps(configured))
    newest = program_of(list(suites().values())[-1], "ovsdb-server")  # the option is new in Open vSwitch 3.3
    row = found(start(newest, "--unixctl=ctl", "--config-file=config.json", control="ovs/ctl"))
    assert row["remotes"] == [f"punix:{directory}/ovs/nb.sock"]
    assert row["file"] == f"{directory}/work/nb.db"


def test_configuration_file(directory: Path) -> None:
    """The relays of kolla-ansible have one, and other servers can have one."""
    configured = {
        "remotes": {"ptcp:16642:10.0.0.1": {}},
        "databases": {"OVN_Southbound": {"service-model": "relay", "source": {"tcp:10.0.0.1:6642": {}}}},
    }
    (directory / "config.json").write_text(json.dumps(configured))
    process = Process(os.getpid(), 0, ["ovsdb-server", f"--config-file={directory}/config.json"], None)
    assert processes._configuration(process) == (["ptcp:16642:10.0.0.1"], ["OVN_Southbound"])


def test_database_without_its_row(directory: Path) -> None:
    server = Ovsdb(directory, schemas("vswitch")[0])
    server.transact({"op": "delete", "table": "Open_vSwitch", "where": []})
    assert processes.controller_keys([found(server.daemon.pid)]) == {}
    server.stop()


@pytest.mark.slow
@pytest.mark.parametrize("remotes", [["punix:/run/x.sock"], ["pfd:3", "db:Open_vSwitch,Open_vSwitch,manager_options"]])
def test_keys(remotes: list[str], directory: Path) -> None:
    """systemd opens the socket of Open vSwitch 4, so the command line does not name it."""
    server = Ovsdb(directory, schemas("vswitch")[0])
    server.transact(
        {"op": "update", "table": "Open_vSwitch", "where": [], "row": {"external_ids": ["map", [["system-id", "hv1"]]]}}
    )
    (directory / "db.sock").symlink_to(server.socket)
    row = found(server.daemon.pid)
    remotes = [remote.replace("/run/x.sock", str(server.socket)) for remote in remotes]
    assert processes.controller_keys([{**row, "remotes": remotes}]) == {"system-id": "hv1"}
    server.stop()


@pytest.mark.slow
def test_names_and_files_of_other_users(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Each user can start a program with the name of a daemon.

    Its files can be anything, such as a FIFO without a writer.
    """
    os.mkfifo(directory / "fifo")
    waiting = shutil.which("tail")
    command = ["ovsdb-server", "--follow", "/dev/null", "--", str(directory / "fifo")]

    with subprocess.Popen(command, executable=waiting, stderr=subprocess.DEVNULL) as process:
        row = found(process.pid)
        assert (row["program"], row["database"], row["release"]) == ("ovsdb-server", None, None)
        process.kill()
    other = {"user": 65534} if os.geteuid() == 0 else {}
    if not other:
        monkeypatch.setattr(os, "geteuid", lambda: 65534)
    with subprocess.Popen(command, executable=waiting, stderr=subprocess.DEVNULL, **other) as process:
        assert examine(process.pid)["processes"] == []
        process.kill()


def test_unreadable_database(directory: Path) -> None:
    """A site is never taken over without a daemon that is running."""
    (directory / "db").touch()
    (directory / "link").symlink_to("db")
    if os.geteuid() == 0:
        os.lchown(directory / "link", 65534, 65534)
    else:
        (directory / "db").chmod(0)
    command = ["ovsdb-server", "--follow", "/dev/null", "--", str(directory / "link")]
    with subprocess.Popen(command, executable=shutil.which("tail"), stderr=subprocess.DEVNULL) as process:
        result = examine(process.pid, fails="process_error")
        process.kill()
    assert result["msg"].startswith(f"ovsdb-server (process {process.pid}) cannot be examined")


def test_endless_answer(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A daemon that always sends one more character does not block the module."""
    monkeypatch.setattr(json_rpc, "_TIMEOUT", 0.5)

    def drip() -> None:
        connection = listener.accept()[0]
        with connection, contextlib.suppress(OSError):
            while True:
                connection.send(b" ")

    with socket.socket(socket.AF_UNIX) as listener:
        listener.bind(str(directory / "ctl"))
        listener.listen()
        daemon = threading.Thread(target=drip)
        daemon.start()
        assert json_rpc.ask(str(directory / "ctl"), "version") is None
        daemon.join()


ID = "0a" * 32


@pytest.mark.parametrize(
    ("group", "engine"),
    [
        (f"/system.slice/docker-{ID}.scope", "docker"),
        (f"/docker/{ID}", "docker"),
        (f"/machine.slice/libpod-{ID}.scope/container", "podman"),
        (f"/libpod_parent/libpod-{ID}", "podman"),
        (f"/system.slice/ovn.service/libpod-payload-{ID}", "podman"),
        (f"/user.slice/user-1000.slice/user@1000.service/docker-{ID}.scope", None),
        (f"/lxc.payload.customer/docker/{ID}", None),
    ],
)
def test_unit_of_a_container(group: str, engine: str | None, directory: Path) -> None:
    """The engine of root tells the name of its containers.

    Users and guests can choose the same cgroups below theirs.
    """
    (directory / "cgroup").write_text(f"0::{group}\n")
    asked = []

    def answer(command: list[str]) -> tuple[int, str, str]:
        asked.append(command[0])
        return 0, "/ovn_nb_db \n", ""

    assert processes._unit(answer, str(directory)) == ("kolla-ovn_nb_db-container.service" if engine else None)
    assert asked == ([engine, "systemctl"] if engine else [])
