# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The option archive answers for a site that no longer runs, and refuses damaged files."""

from __future__ import annotations

import hashlib
import json
import shutil
import tempfile
import zipfile
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program, suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

NB, SB = "databases/OVN_Northbound.db", "databases/OVN_Southbound.db"
RELEASE = list(suites())[-1]
Members = Mapping[str, bytes]


@pytest.fixture(name="members", scope="module")
def _members() -> Members:
    """Return the files of a site in which web-3 is not bound, and ovn-northd has stopped before the last ACL."""
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    site = Site(directory, RELEASE)
    try:
        ports = [
            f'lsp-add web web-{n} -- lsp-set-addresses web-{n} "02:00:00:00:00:0{n} 10.1.0.1{n}"' for n in (1, 2, 3)
        ]
        nbctl(site, "ls-add web", *ports, '--name=no-ssh acl-add web to-lport 100 "tcp.dst == 22" drop')
        site.add("hv1")
        for port in ("web-1", "web-2"):
            site.plug("hv1", port)
            site.until(port, "up", True)
        site.settle("hv")
        site.northd.stop()
        site.nb.ctl("acl-add", "web", "to-lport", "100", "tcp.dst == 81", "drop")
        nb, sb = (run(program("ovsdb-client"), "backup", server.unix).encode() for server in (site.nb, site.sb))
    finally:
        site.stop()
        shutil.rmtree(directory)
    return {"contents.json": json.dumps({"format": 1, "missing": [], "files": []}).encode(), NB: nb, SB: sb}


@pytest.fixture(autouse=True)
def _programs(monkeypatch: pytest.MonkeyPatch) -> None:
    install(RELEASE, monkeypatch)


def packed(directory: Path, members: Members, compression: int = zipfile.ZIP_DEFLATED) -> str:
    """Write an archive."""
    with zipfile.ZipFile(directory / "site.zip", "w", compression) as archive:
        for name, content in members.items():
            archive.writestr(name, content)
    return str(directory / "site.zip")


def expect(archive: str | None, port: int, verdict: str, fails: str = "", **options: Any) -> dict[str, Any]:
    """Return the result of reachability for web-1 and web-2."""
    one = {
        "from": {"ports": ["web-1"]},
        "to": {"ports": ["web-2"]},
        "protocol": "tcp",
        "destination_ports": [port],
        "expect": verdict,
    }
    return run_module(
        "reachability", {"archive": archive, "expectations": [one], "answer_by": "simulation", **options}, fails=fails
    )


@pytest.mark.slow
def test_southbound_as_it_was(members: Members, directory: Path) -> None:
    archive = packed(directory, {**members, "../outside": b"x", f"{directory}/absolute": b"x"})
    expect(archive, 81, "allow")
    failed = expect(archive, 22, "allow", fails=UNMET)
    assert "no-ssh" in failed["msg"]
    assert "northbound.ovn.explain" not in failed["msg"]
    question = {"archive": archive, "from": "web-1", "destination_port": 80, "answer_by": "simulation"}
    assert [one["name"] for one in run_module("path_info", {**question, "to": "web-2"})["chassis"]] == ["hv1"]
    assert run_module("path_info", {**question, "to": "web-3"})["cause"]["code"] == "port_unbound"
    assert run_module("trace_info", {**question, "to": "web-2", "protocol": "tcp"})["verdict"] == "delivered"
    assert [path.name for path in directory.iterdir()] == ["site.zip"]


@pytest.mark.nightly
def test_packets_and_changes(members: Members, directory: Path) -> None:
    archive = packed(directory, members)
    assert expect(archive, 80, "allow", answer_by="packets")["answered_by"] == "packets"
    closed = {
        "logical_switches": [
            {
                "name": "web",
                "acls": [{"direction": "to-lport", "priority": 200, "match": "tcp.dst == 80", "action": "drop"}],
            }
        ]
    }
    expect(archive, 80, "deny", **{"with": closed})


def record(value: object) -> bytes:
    """Return a record of a database file."""
    text = json.dumps(value).encode() + b"\n"
    return b"OVSDB JSON %d %s\n%s" % (len(text), hashlib.sha1(text).hexdigest().encode(), text)


def test_refused(members: Members, directory: Path) -> None:
    schema = members[SB][: members[SB].rindex(b"OVSDB JSON ")]
    lacking = json.dumps({"format": 1, "missing": [{"name": SB, "why": "c1 is unreachable"}]}).encode()
    for changes, words in (
        ({"contents.json": b"[" * 100000}, "is damaged"),
        ({"contents.json": b"[]"}, "is damaged"),
        ({"contents.json": b'{"format": 2}'}, "has the format 2, not 1"),
        ({"contents.json": lacking}, "The reason was: c1 is unreachable"),
        ({SB: members[NB]}, "has another database"),
        ({SB: members[SB][:-9]}, "a record is cut short"),
        ({SB: schema}, "is not a snapshot"),
        ({SB: schema + record({"Unknown": {}})}, "empty or damaged"),
        ({SB: record({"name": "OVN_Southbound"}) + record({})}, "empty or damaged"),
        ({SB: bytes(33 << 20)}, "would unpack to"),
    ):
        assert words in expect(packed(directory, {**members, **changes}), 80, "allow", fails="invalid_value")["msg"]
    assert (
        "has no files named contents.json"
        in expect(packed(directory, {NB: members[NB]}), 80, "allow", fails="invalid_value")["msg"]
    )
    assert (
        "unknown compression"
        in expect(packed(directory, members, zipfile.ZIP_BZIP2), 80, "allow", fails="invalid_value")["msg"]
    )
    archive = packed(directory, members)
    assert "archive: replaces src" in expect(archive, 80, "allow", fails="invalid_value", src=archive)["msg"]
    assert "use the option archive" in expect(None, 80, "allow", fails="invalid_value", src=archive)["msg"]
    whole = Path(archive).read_bytes()
    for content in (b"", whole[:-30], whole[:500] + bytes(20) + whole[520:]):
        Path(archive).write_bytes(content)
        assert "is damaged" in expect(archive, 80, "allow", fails="invalid_value")["msg"]
    assert "No such file" in expect(f"{directory}/none.zip", 80, "allow", fails="invalid_value")["msg"]
