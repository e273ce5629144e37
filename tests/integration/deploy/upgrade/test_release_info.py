# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module internal_release_info with the real dpkg and apt, which read the package database of a simulated host,
and with a running server.
"""

from __future__ import annotations

import hashlib
import shutil
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.process import Daemon, run, wait_for
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.runner import run_module

ENTRY = """\
Package: {name}
Source: {source}
Version: {version}
Architecture: all
Maintainer: nobody <nobody@example.net>
Description: nothing
"""


class Host:
    """The package database of a simulated host, and a package source."""

    def __init__(self, directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
        self.directory = directory
        for name in ("lists/partial", "archives/partial", "dpkg/updates", "dpkg/info"):
            (directory / name).mkdir(parents=True)
        (directory / "sources.list").write_text(f"deb [trusted=yes] file:{directory} ./\n")
        (directory / "apt.conf").write_text(
            f'Dir::Etc::sourcelist "{directory}/sources.list"; Dir::Etc::sourceparts "/dev/null"; '
            f'Dir::Etc::parts "/dev/null"; Dir::State::lists "{directory}/lists"; Dir::State::status '
            f'"{directory}/dpkg/status"; Dir::Cache "{directory}"; APT::Sandbox::User "root"; '
            'APT::Architecture "amd64";\n'
        )
        monkeypatch.setenv("APT_CONFIG", str(directory / "apt.conf"))
        monkeypatch.setenv("DPKG_ADMINDIR", str(directory / "dpkg"))

    def have(self, *packages: tuple[str, str, str], **status: str) -> None:
        text = [
            ENTRY.format(source=s, name=n, version=v)
            + f"Status: {status.get(n.replace('-', '_'), 'install ok installed')}\n"
            for s, n, v in packages
        ]
        (self.directory / "dpkg/status").write_text("\n".join(text))

    def offer(self, *packages: tuple[str, str, str], extra: str = "") -> None:
        checksum = hashlib.sha256(b"").hexdigest()
        end = f"Filename: none.deb\nSize: 2000000\nInstalled-Size: 3000\nSHA256: {checksum}\n{extra}"
        (self.directory / "Packages").write_text(
            "\n".join(ENTRY.format(source=s, name=n, version=v) + end for s, n, v in packages)
        )
        run("apt-get", "-q", "update")

    def info(self, **args: Any) -> dict[str, Any]:
        return run_module(
            "internal_release_info",
            {"run_directories": [str(self.directory)], "data_directory": str(self.directory), **args},
        )


@pytest.fixture(name="host")
def _host(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    return Host(directory, monkeypatch)


def test_packages(host: Host) -> None:
    host.have(
        ("ovn", "ovn-host", "23.03.1-1"),
        ("ovn", "ovn-common", "25.03.0-1"),
        ("openvswitch", "openvswitch-common", "3.1.0-2"),
        ("bash", "bash", "5.2"),
    )
    host.offer(
        ("ovn", "ovn-host", "25.03.0-1"),
        ("ovn", "ovn-host", "24.03.1-1"),
        ("ovn", "ovn-common", "25.03.0-1"),
        ("openvswitch", "openvswitch-common", "3.5.0-1"),
    )
    found = host.info()
    assert {
        package["name"]: (package["source"], package["installed"], package["offered"]) for package in found["packages"]
    } == {
        "openvswitch-common": ("openvswitch", "3.1.0-2", "3.5.0-1"),
        "ovn-common": ("ovn", "25.03.0-1", "25.03.0-1"),
        "ovn-host": ("ovn", "23.03.1-1", "25.03.0-1"),
    }
    assert all(package["complete"] and not package["held"] for package in found["packages"])
    assert found["removed"] == []
    assert found["needed"] >= 2 * 2_000_000
    assert found["free"] > found["needed"]

    older = {package["name"]: package["offered"] for package in host.info(release="24.03")["packages"]}
    assert older == {"openvswitch-common": "3.5.0-1", "ovn-common": None, "ovn-host": "24.03.1-1"}


def test_interrupted_and_held_packages(host: Host) -> None:
    host.have(
        ("ovn", "ovn-host", "25.03.0-1"),
        ("ovn", "ovn-common", "25.03.0-1"),
        ovn_host="install ok unpacked",
        ovn_common="hold ok installed",
    )
    host.offer()
    found = host.info()["packages"]
    assert {package["name"]: (package["complete"], package["held"]) for package in found} == {
        "ovn-host": (False, False),
        "ovn-common": (True, True),
    }


def test_packages_that_apt_would_remove(host: Host) -> None:
    host.have(("ovn", "ovn-host", "23.03.1-1"), ("nova", "nova-compute", "26.0"))
    host.offer(("ovn", "ovn-host", "25.03.0-1"), extra="Breaks: nova-compute\n")
    assert host.info()["removed"] == ["nova-compute"]


def test_host_without_ovn(host: Host) -> None:
    host.have(("bash", "bash", "5.2"))
    host.offer()
    found = host.info()
    assert (found["packages"], found["daemons"]) == ([], {})


def test_daemon_with_a_replaced_program(host: Host) -> None:
    host.have()
    directory = host.directory
    server = directory / "ovsdb-server"
    shutil.copy(program("ovsdb-server"), server)
    run(
        "ovsdb-tool",
        "create",
        directory / "ovnnb_db.db",
        Path(program("ovsdb-tool")).parents[1] / "share/openvswitch/vswitch.ovsschema",
    )
    options = [
        f"--pidfile={directory}/ovnnb_db.pid",
        f"--unixctl={directory}/ovnnb_db.ctl",
        f"--remote=punix:{directory}/sock",
    ]
    command = [server, *options, directory / "ovnnb_db.db"]
    daemon = Daemon(command, directory, "server", (directory / "sock").exists)
    try:
        release = run("ovsdb-server", "--version").split()[3]
        assert host.info()["daemons"] == {"ovnnb_db": {"release": release, "replaced": False}}
        shutil.copy(server, directory / "new")
        (directory / "new").rename(server)
        assert host.info()["daemons"] == {"ovnnb_db": {"release": release, "replaced": True}}
    finally:
        daemon.kill()
    wait_for(lambda: host.info()["daemons"] == {}, "the remaining pidfile of a stopped daemon is ignored")
