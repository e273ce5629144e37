# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook collect, with its module internal_evidence, on a site in trouble, and the archive after the
site is gone.
"""

from __future__ import annotations

import base64
import gzip
import json
import os
import re
import zipfile
import zlib
from collections.abc import Iterator
from contextlib import ExitStack
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.local_hosts import local_host, unreachable_host, write_inventory
from ansible_collections.northbound.ovn.tests.support.ovn import Chassis, Site, northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import schemas, suites
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts

NB, SB = "databases/OVN_Northbound.db", "databases/OVN_Southbound.db"
KEY = "-----BEGIN PRIVATE KEY-----\nhush-key\n-----END PRIVATE KEY-----\n"


def link(directory: Path, stem: str, **paths: Path) -> None:
    """Give the files of a server the names that they have on a central host."""
    directory.mkdir(exist_ok=True)
    for extension, path in paths.items():
        (directory / f"{stem}_db.{extension}").symlink_to(path)


@pytest.fixture(name="stack")
def _stack(directory: Path) -> Iterator[ExitStack]:
    with ExitStack() as stack:
        assert directory.exists()  # it is removed after the daemons have ended
        yield stack


@pytest.mark.nightly
def test_playbook(directory: Path, nb: Ovsdb, sb: Ovsdb, stack: ExitStack) -> None:
    """c1 and h3 are unreachable, h2 is frozen, and the Northbound server is stopped."""
    stack.callback(northd(directory, nb, sb).stop)
    h1, h2 = (Chassis(directory, sb, f"h{number}", f"127.0.0.{number}") for number in (1, 2))
    nb.ctl(
        "ls-add",
        "web",
        "--",
        "set",
        "Logical_Switch",
        "web",
        "external_ids:api-token=hush-token",
        "other_config:note=kept",
    )
    nb.ctl("set", "NB_Global", ".", "options:password=hush-old")
    nb.ctl("set", "NB_Global", ".", "options:password=hush-new")
    for number, chassis in enumerate((h1, h2), 1):
        stack.callback(chassis.stop)
        (chassis.directory / "db.sock").symlink_to(chassis.ovs.socket)
        nb.ctl(
            "lsp-add",
            "web",
            f"web-{number}",
            "--",
            "lsp-set-addresses",
            f"web-{number}",
            f"02:00:00:00:00:0{number} 10.1.0.1{number}",
        )
        chassis.ovs.ctl(
            "add-port", "br-int", "vif", "--", "set", "Interface", "vif", f"external_ids:iface-id=web-{number}"
        )
        wait_for(
            lambda name=f"web-{number}": nb.row("Logical_Switch_Port", ["name", "==", name])["up"] is True,
            "the port is up",
        )
    nb.ctl("--wait=hv", "sync")
    h1.ovs.ctl(
        "add-port",
        "br-int",
        "vpn",
        "--",
        "set",
        "Interface",
        "vpn",
        "type=gre",
        "options:remote_ip=127.0.0.9",
        'options:psk="hush, psk"',
    )
    (h1.directory / "ovs-vswitchd.log").write_text(f"a tunnel with hush, psk\n{KEY}today\n")
    (h1.directory / "ovs-vswitchd.log.1.gz").write_bytes(gzip.compress(b"yesterday\n"))
    (h1.directory / "ovn-controller.log").write_bytes(base64.encodebytes(os.urandom(2 << 20)) + b"the last line\n")
    os.mkfifo(h1.directory / "ovsdb-server.log")
    for server, stem in ((nb, "ovnnb"), (sb, "ovnsb")):
        link(directory / "c2", stem, sock=server.socket, ctl=server.control, db=server.file)
    nb.stop()
    h2.vswitchd.pause()
    stack.callback(h2.vswitchd.resume)
    away = unreachable_host(directory)
    chassis_hosts = {
        "h1": local_host(h1.directory),
        "h2": local_host(h2.directory),
        "h3": away,
        "h4": local_host(directory / "h4"),
    }
    write_inventory(directory, {"c1": away, "c2": local_host(directory / "c2")}, chassis_hosts)
    playbook = ["-ihosts.yml", "northbound.ovn.collect"]
    calls = [
        [*playbook, "-v", "-eovn_collect_size=2", "-eovn_collect_chassis=h1,h2,h3"],
        [*playbook, "--limit=c1,h3", "-eovn_collect_file=nothing.zip"],
        [*playbook, "--check", "-eovn_collect_file=checked.zip"],
        [*playbook, "-eovn_collect_size=0"],
    ]
    done, nothing, checked, refused = run_playbooks(directory, calls)
    assert done[0] == 0, done[1]
    assert "hush" not in done[1]
    (file,) = directory.glob("ovn-*.zip")
    last_screen = "\n".join(done[1].splitlines()[-25:])
    assert re.search(r"^  The health report has \d+ problems and \d+ warning", last_screen, re.MULTILINE), last_screen
    assert "  Missing: hosts/c1/, hosts/h3/: the host does not respond" in last_screen
    assert f"northbound.ovn.explain -e ovn_archive={file} " in last_screen
    assert "northbound.ovn.explain" not in nothing[1]
    assert file.stat().st_mode & 0o777 == 0o600
    assert file.stat().st_size <= 2 << 20
    with zipfile.ZipFile(file) as archive:
        files = {name: archive.read(name).decode() for name in archive.namelist()}
    assert [name for name, text in files.items() if "hush" in text] == []
    assert re.search("PROBLEM .*No route to host", files["health.txt"])
    assert '["note","kept"]' in files[NB]
    assert '"remote_ip": "127.0.0.9"' in files["hosts/h1/openvswitch/database.json"]
    assert "cookie=" in files["hosts/h1/openvswitch/dump-flows.txt"]
    assert files["hosts/h1/logs/ovs-vswitchd.log"] == "yesterday\na tunnel with (removed)\n(removed)\ntoday\n"
    assert files["hosts/h1/logs/ovn-controller.log"].endswith("\nthe last line\n")
    assert "hosts/h2/openvswitch/database.json" in files
    for line in (
        "hosts/h1/logs/ovsdb-server.log: .* not a regular file",
        "hosts/h1/logs/ovn-controller.log, .* only the last lines",
        "hosts/h2/openvswitch/dump-flows.txt: .* got no response",
        "hosts/h4/: not selected",
        f"{NB}, .* from c2; read from the file",
    ):
        assert re.search(line, files["contents.txt"]), line
    assert {entry["name"] for entry in json.loads(files["contents.json"])["files"]} == set(files) - {
        "contents.json",
        "contents.txt",
    }

    assert (nothing[0], checked[0]) == (0, 0), nothing[1] + checked[1]
    assert not (directory / "checked.zip").exists()
    assert refused[0] != 0
    assert "ovn_collect_size: 0 must be a whole number between 1 and 2000" in refused[1].split("Show the answer")[1]
    assert not list(directory.glob("ansible/tmp/**/ovn-evidence"))

    stack.close()
    sb.stop()
    question = {"from": "web-1", "to": "web-2", "answer_by": "simulation"}
    found = run_module("path_info", {"archive": str(file), **question}, warnings=True)
    assert "from c2; read from the file" in warning_texts(found)[0]
    assert (found["cause"], [one["name"] for one in found["chassis"]]) == (None, ["h1", "h2"])
    run_module(
        "path_info",
        {"archive": str(directory / "nothing.zip"), **question},
        fails="no central host of the run could be read",
    )


@pytest.mark.slow
def test_large_load_balancer(directory: Path, stack: ExitStack, monkeypatch: pytest.MonkeyPatch) -> None:
    """ovs-vswitchd aborts if it describes another group after one of more than 64 KB.

    Of two such groups, one is always followed by another.
    """
    site = Site(directory, list(suites())[-1])
    stack.callback(site.stop)
    chassis = site.add("h1")
    site.nb.ctl("ls-add", "web", "--", "lsp-add", "web", "web-1")
    for number in (1, 2):
        backends = ",".join(f"10.1.0.{number}:{port}" for port in range(1000, 2000))
        site.nb.ctl(
            "lb-add", f"large-{number}", f"10.96.0.{number}:80", backends, "--", "ls-lb-add", "web", f"large-{number}"
        )
    site.plug("h1", "web-1")
    site.settle_ports("web-1")
    for variable in ("OVN_RUNDIR", "OVS_RUNDIR", "OVN_LOGDIR", "OVS_LOGDIR"):
        monkeypatch.setenv(variable, str(chassis.directory))
    files = run_module("internal_evidence", {"fetch": {"roles": ["chassis"]}})["files"]
    assert "openvswitch/dump-flows.txt" in files, chassis.vswitchd.log()[-300:]
    assert b"bucket999:" in zlib.decompress(base64.b64decode(files["openvswitch/dump-group-stats.txt"]))


@pytest.mark.nightly
def test_without_quorum(directory: Path, stack: ExitStack, monkeypatch: pytest.MonkeyPatch) -> None:
    cluster = Cluster(directory, schemas("ovn-nb")[0])
    stack.callback(cluster.stop)
    last = cluster.leader()
    with Rpc(last.socket) as rpc:
        rpc.transact(cluster.database, {"op": "insert", "table": "Logical_Switch", "row": {"name": "web"}})
    link(directory, "ovnnb", sock=last.socket, db=last.socket.with_suffix(".db"))
    for variable in ("OVN_RUNDIR", "OVN_DBDIR"):
        monkeypatch.setenv(variable, str(directory))

    def is_cut_off() -> bool:
        with Rpc(last.socket) as rpc:
            return not rpc.select("_Server", "Database", ["name", "==", cluster.database])[0]["connected"]

    def fetched(words: str) -> None:
        result = run_module("internal_evidence", {"fetch": {"database": cluster.database}})
        assert words in result["notes"][NB]
        assert b'"name":"web"' in zlib.decompress(base64.b64decode(result["files"][NB]))

    for member in cluster.members:
        if member is not last:
            member.daemon.kill()
    wait_for(is_cut_off, "the leader has lost its quorum")
    fetched("had no quorum")
    last.daemon.kill()
    fetched("read from the file")
    assert (
        "size limit"
        in run_module("internal_evidence", {"fetch": {"database": cluster.database, "size": 100}})["missing"][NB]
    )
    assert (
        "its file cannot be read"
        in run_module("internal_evidence", {"fetch": {"database": "OVN_Southbound"}})["missing"][SB]
    )
