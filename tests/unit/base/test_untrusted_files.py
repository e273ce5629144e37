# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What other users write, replace or name neither redirects nor blocks the reader."""

from __future__ import annotations

import ast
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base import untrusted_files
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import python_nodes
from ansible_collections.northbound.ovn.tests.support.project.tasks import named_tasks


def test_own_links_are_followed(tmp_path: Path) -> None:
    (tmp_path / "disk/data").mkdir(parents=True)
    (tmp_path / "disk/data/file").write_bytes(b"content")
    (tmp_path / "lib").symlink_to("disk")
    (tmp_path / "absolute").symlink_to(tmp_path / "lib/../lib/data")
    assert untrusted_files.read_file(f"{tmp_path}/absolute/file") == b"content"


@pytest.mark.parametrize("link", ["file", "directory"])
def test_links_of_others_are_refused(link: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    (tmp_path / "directory").mkdir()
    (tmp_path / "directory/file").write_bytes(b"secret")
    (tmp_path / "link").symlink_to("directory" if link == "directory" else "directory/file")
    path = f"{tmp_path}/link" + ("/file" if link == "directory" else "")
    assert untrusted_files.read_file(path) == b"secret"
    if os.geteuid() == 0:
        os.lchown(tmp_path / "link", 65534, 65534)
    else:
        monkeypatch.setattr(os, "geteuid", lambda: 65534)
    with pytest.raises(PermissionError, match="link of another user"):
        untrusted_files.read_file(path)
    with pytest.raises(PermissionError, match="link of another user"):
        untrusted_files.write_file(path, b"report")
    assert (tmp_path / "directory/file").read_bytes() == b"secret"


def test_writing_follows_own_links_and_keeps_the_mode(tmp_path: Path) -> None:
    (tmp_path / "link").symlink_to("file")
    untrusted_files.write_file(f"{tmp_path}/link", b"first")
    (tmp_path / "file").chmod(0o640)
    os.link(tmp_path / "file", tmp_path / "other")
    untrusted_files.write_file(f"{tmp_path}/link", b"second")
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == {
        "link": b"second",
        "file": b"second",
        "other": b"first",
    }
    assert (tmp_path / "file").stat().st_mode & 0o777 == 0o640


@pytest.mark.parametrize("name", ["fifo", ".", "missing/file", "missing/"])
def test_only_regular_files_are_written(name: str, tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "fifo")
    with pytest.raises(OSError, match=r"not a regular file|No such file"):
        untrusted_files.write_file(f"{tmp_path}/{name}", b"report")
    assert [path.is_fifo() for path in tmp_path.iterdir()] == [True]


def test_a_link_to_itself_ends(tmp_path: Path) -> None:
    (tmp_path / "loop").symlink_to("loop")
    with pytest.raises(OSError, match="Too many levels"):
        untrusted_files.read_file(f"{tmp_path}/loop")


def test_a_fifo_does_not_block(tmp_path: Path) -> None:
    os.mkfifo(tmp_path / "fifo")
    with pytest.raises(OSError, match="not a regular file"):
        untrusted_files.read_file(f"{tmp_path}/fifo")


def test_large_files_are_refused(tmp_path: Path) -> None:
    (tmp_path / "file").write_bytes(b"12345")
    assert untrusted_files.read_file(f"{tmp_path}/file", limit=5) == b"12345"
    with pytest.raises(OSError, match="larger than 4 bytes"):
        untrusted_files.read_file(f"{tmp_path}/file", limit=4)


def test_links_stay_in_the_root_of_a_process(tmp_path: Path) -> None:
    (tmp_path / "root/run").mkdir(parents=True)
    (tmp_path / "file").write_bytes(b"of the host")
    (tmp_path / "root/file").write_bytes(b"of the container")
    (tmp_path / "root/run/up").symlink_to("../../file")
    (tmp_path / "root/run/absolute").symlink_to("/file")
    for path in ("/run/up", "/run/absolute", "/../file"):
        assert untrusted_files.read_file(path, root=f"{tmp_path}/root") == b"of the container"


def test_files_are_closed(tmp_path: Path) -> None:
    (tmp_path / "file").touch()
    before = len(os.listdir("/proc/self/fd"))
    untrusted_files.read_file(f"{tmp_path}/file")
    assert len(os.listdir("/proc/self/fd")) == before


def test_process() -> None:
    with subprocess.Popen(
        [sys.executable, "-c", "print(flush=True); input()"], stdin=-1, stdout=-1, env={"ONE": "a=b"}
    ) as child:
        assert child.stdout
        child.stdout.readline()
        found = untrusted_files.read_process(child.pid)
        assert found[:3] == (child.pid, os.geteuid(), [sys.executable, "-c", "print(flush=True); input()"])
        assert found.environment["ONE"] == "a=b"
        child.communicate(b"\n")
    with pytest.raises(OSError, match=str(child.pid)):
        untrusted_files.read_process(child.pid)


@pytest.mark.parametrize(
    ("group", "unit"),
    [
        ("0::/system.slice/ovn-northd.service", "ovn-northd.service"),
        ("0::/system.slice/system-ovn.slice/ovn@1.service", "ovn@1.service"),
        ("12:pids:/x\n1:name=systemd:/system.slice/ovn-northd.service\n0::/", "ovn-northd.service"),
        ("0::/user.slice/user-1000.slice/user@1000.service", None),
        ("0::/user.slice/user-1000.slice/user@1000.service/app.slice/auditd.service", None),
        ("0::/lxc.payload.customer/system.slice/ovn-controller.service", None),
        ("0::/machine.slice/systemd-nspawn@a.service/payload/system.slice/ovn-controller.service", None),
        ("0::/system.slice/docker-0a.scope", None),
    ],
)
@pytest.mark.parametrize("top", ["", "/machine.slice/libpod-0a.scope"])
def test_unit(group: str, unit: str, top: str) -> None:
    within = group.replace("::/", f"::{top}/").replace("systemd:/", f"systemd:{top}/")
    assert untrusted_files.unit_of(within, f"0::{top}/init.scope\n") == unit


# Calls that read a file: open without a mode that writes, and the methods of Path.
_READS = re.compile(r"(io\.)?open\((?!.*'[wxa]b?')|.*\.read_(text|bytes)\(")
# What the programs of the roles read, which cannot import the guard: files of the kernel and of root, and files that
# they open without waiting.
_OWN_READS = {
    "underlay.py": {"open(path, encoding='utf-8')"},
    "ovn_metrics.py": {"open(os.open(f'{directory}/{daemon}.pid', os.O_RDONLY | os.O_NONBLOCK), 'rb', buffering=0)"},
    "firewalls.py": {"open(f'/proc/net/{family}_tables_names', encoding='ascii')"},
    "devices.py": {"open(f'/proc/sys/net/{name}', encoding='ascii')"},
    "steps.py": {"open(f'{STATE}/{name}', encoding='utf-8')"},
    "service.py": {"open(path, encoding='utf-8')"},
    "jump.py": {"open('/proc/self/ns/net', encoding='utf-8')", "open(netns, encoding='utf-8')"},
    "kubernetes_node.py": {
        "CNI_FILE.read_text(encoding='utf-8')",
        "FORWARDING.read_text(encoding='ascii')",
        "open(os.open(path, os.O_RDONLY | os.O_NONBLOCK | os.O_NOFOLLOW), 'rb', buffering=0)",
    },
    "chassis.py": {"open(f'/proc/{pid}/cmdline', encoding='utf-8')"},
}


def _reads(path: Path) -> set[str]:
    calls = {ast.unparse(node) for node in python_nodes(path.read_text()) if isinstance(node, ast.Call)}
    return {call for call in calls if _READS.match(call)}


def test_nothing_else_reads_files_of_a_host() -> None:
    """New code that opens a file itself can be redirected or blocked by the owner of the directory."""
    files = [
        path
        for directory in ("module_utils", "modules")
        for path in (ROOT / "plugins" / directory).rglob("*.py")
        if path.name != "untrusted_files.py"
    ]
    assert len(files) > 100
    assert not {path.name: calls for path in files if (calls := _reads(path))}, (
        "use module_utils/_base/untrusted_files.py"
    )
    assert {path.name: calls for path in ROOT.glob("roles/*/files/**/*.py") if (calls := _reads(path))} == _OWN_READS


_CLIENT = re.compile(r"\b(?:ov[sn]-appctl|ovs-vsctl|ovn-(?:ic-)?[ns]bctl|ovsdb-client)\b[^|&;)\n]*")


def test_no_daemon_blocks_a_run() -> None:
    """Without a time limit, a client waits for ever for a daemon that does not answer."""
    texts = [
        str(task.get(f"ansible.builtin.{module}", "")).replace("\\n", "\n")
        for task in named_tasks().values()
        for module in ("command", "shell")
    ]
    texts += [re.sub("#.*", "", path.read_text()) for path in ROOT.glob("roles/*/files/*.sh")]
    calls = [call for text in texts for call in _CLIENT.findall(text)]
    assert len(calls) > 20
    assert [call for call in calls if not re.search(r"--timeout|-T|-t',? '?\d|-t \d|--version", call)] == []


def test_unit_if_systemd_does_not_use_the_first_hierarchy() -> None:
    groups = "9:name=systemd:/\n8:pids:/\n0::{}\n"
    assert (
        untrusted_files.unit_of(groups.format("/system.slice/ovn-northd.service"), groups.format("/init.scope"))
        == "ovn-northd.service"
    )
    assert (
        untrusted_files.unit_of(
            groups.format("/user.slice/user-7.slice/ovn-northd.service"), groups.format("/init.scope")
        )
        is None
    )
