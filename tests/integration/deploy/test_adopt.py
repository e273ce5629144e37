# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What root runs on a host that is taken over: it undoes a failure, and does not act on the names, files and links of
other users.
"""

from __future__ import annotations

import os
import re
import subprocess
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, program, schemas

SWITCH = (ROOT / "roles/ovn_controller/files/replace-switch.sh").read_text()
CENTRAL = ROOT / "roles/ovn_databases/files/replace-central.sh"
AS_ROOT = ("unshare", "--user", "--map-root-user")


def switch_script() -> str:
    """Return replace-switch.sh for the Open vSwitch of the tests."""
    return SWITCH.replace("/usr/share/openvswitch", str(Path(program("ovs-vsctl")).parents[1] / "share/openvswitch"))


def test_names_of_bridges(directory: Path) -> None:
    """The flows of a bridge are restored by commands with its name."""
    server = Ovsdb(directory, schemas("vswitch")[0])
    bridges = [["named-uuid", f"b{number}"] for number in range(2)]
    rows = [
        {"op": "insert", "table": "Bridge", "row": {"name": name}, "uuid-name": f"b{number}"}
        for number, name in enumerate(["b;>evil;", "br-int"])
    ]
    server.transact(*rows, {"op": "update", "table": "Open_vSwitch", "where": [], "row": {"bridges": ["set", bridges]}})
    lines = [line for line in switch_script().splitlines() if line.startswith(("restore=", "eval "))]
    assert len(lines) == 2
    environment = {**os.environ, "OVS_RUNDIR": str(directory), "TMPDIR": str(directory)}
    (directory / "db.sock").symlink_to(server.socket)
    done = subprocess.run(
        ["sh", "-c", "\n".join([lines[0], 'echo "$restore"', lines[1]])],
        cwd=directory,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert "br-int" in done.stdout
    assert ";" not in done.stdout
    assert not (directory / "evil").exists()
    server.stop()


def test_new_switch_does_not_start(directory: Path) -> None:
    """The old one gets its database back, without the key that makes it wait for flows.

    One server stands for the old and the new one.
    """
    server = Ovsdb(directory, schemas("vswitch")[0])
    (directory / "db.sock").symlink_to(server.socket)
    (directory / "OLD_FILE").touch()
    (directory / "systemctl").write_text('#!/bin/sh\necho "$@" >>calls\n[ "$*" != "start NEW_SWITCH" ]\n')
    (directory / "systemctl").chmod(0o755)
    variables = {
        name: str(directory) if name.endswith("RUN") else name for name in re.findall(r"\$((?:OLD|NEW)_\w+)", SWITCH)
    }
    environment = {
        **os.environ,
        **variables,
        "REMOTES": "",
        "TMPDIR": str(directory),
        "PATH": f"{directory}:{os.environ['PATH']}",
    }
    done = subprocess.run(
        ["sh", "-c", switch_script()], cwd=directory, env=environment, capture_output=True, text=True, check=False
    )
    calls = (directory / "calls").read_text().splitlines()
    assert (done.returncode, "start NEW_SWITCH" in calls, calls[-1]) == (
        1,
        True,
        "start OLD_DATABASE OLD_SWITCH OLD_CONTROLLER",
    ), done.stderr
    assert (directory / "OLD_FILE").exists()
    assert server.ctl("get", "Open_vSwitch", ".", "other_config").strip() == "{}"
    server.stop()


def adopt(directory: Path, old: Path, *enter: str, fault: str = "") -> subprocess.CompletedProcess[str]:
    """Move a database, with substitutes for the programs that control its server. Each ends with the `fault` code."""
    (directory / "bin").mkdir()
    for name in ("systemctl", "ovs-appctl"):
        (directory / "bin" / name).write_text(f'#!/bin/sh\necho {name} "$@"\n{fault}\n')
        (directory / "bin" / name).chmod(0o755)
    variables = {
        "OLD_UNITS": "old.service",
        "NEW_UNITS": "new.service",
        "OLD_NB_SOCKET": "s",
        "OLD_NB_FILE": str(old),
        "NEW_NB_FILE": str(directory / "new.db"),
        "PATH": f"{directory}/bin:{os.environ['PATH']}",
    }
    return subprocess.run(
        [*enter, "sh", CENTRAL], env={**os.environ, **variables}, capture_output=True, text=True, check=False
    )


@pytest.mark.parametrize("step", ["--quiet disable -- old", "stop -- old", "--quiet enable -- new", "start -- new"])
def test_failed_step_restarts_the_old_server(directory, step):
    old = directory / "old.db"
    old.write_text("rows")
    done = adopt(directory, old, *AS_ROOT, fault=f'[ "$*" != "{step}.service" ]')
    assert done.returncode == 1
    assert done.stdout.endswith("systemctl --quiet enable -- old.service\nsystemctl start -- old.service\n")
    assert old.read_text() == "rows"
    assert not (directory / "new.db").exists()


def test_new_server_starts_after_a_hangup(directory):
    old = directory / "old.db"
    old.write_text("rows")
    done = adopt(directory, old, *AS_ROOT, fault='kill -HUP "$PPID"')
    assert done.stdout.splitlines()[-1] == "systemctl start -- new.service"
    assert (directory / "new.db").read_text() == "rows"


def test_file_of_another_user(directory: Path) -> None:
    old = directory / "old.db"
    old.write_text("rows of another user")
    if os.geteuid() == 0:
        os.chown(old, 65534, 65534)
    done = adopt(directory, old)
    assert f"{old} must belong to root or openvswitch" in done.stderr
    assert (done.returncode, done.stdout, old.exists()) == (1, "", True)


def test_link_to_another_file(directory: Path) -> None:
    other, old = directory / "other", directory / "old.db"
    other.write_text("a file of the system")
    old.symlink_to(other)
    before = other.stat().st_ctime_ns
    done = adopt(directory, old, *AS_ROOT)
    assert done.stdout.splitlines()[2:4] == ["ovs-appctl --timeout=10 -t s exit", "systemctl stop -- old.service"]
    assert (directory / "new.db").is_symlink()
    assert other.stat().st_ctime_ns == before
