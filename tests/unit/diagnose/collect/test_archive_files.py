# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What gets into an archive, whatever the hosts have or send."""

from __future__ import annotations

import base64
import io
import json
import os
import zipfile
import zlib
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.collect.secrets import clean_rows, clean_text
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.packing import pack
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.collect.store import SentFiles
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.collect import database_sources

SECRETS = (
    "ovs-vsctl: Called as ovs-vsctl set interface vpn options:psk=hush",
    r'Called as ovs-vsctl set interface vpn "options:psk=\"a hush\""',
    'jsonrpc|DBG|received ["map",[["psk","hush"]]]',
    "{'psk': 'hush'}",
    "  PSK:            hush",
    "neighbor 192.0.2.1 password hush",
    "Command line: root=iscsi ISCSI_PASSWORD=hush",
    "Authorization: Bearer hush",
    "kubectl --token hush",
    "password:hush",
    "    client-key-data: hush",
    "https://admin:hush@example.net/",
    "-----BEGIN EC PRIVATE KEY-----\nhush\n-----END EC PRIVATE KEY-----",
    "-----BEGIN PRIVATE KEY-----\nhush",
    "hush\n-----END RSA PRIVATE KEY-----",
)


@pytest.mark.parametrize("text", SECRETS)
def test_secrets_in_texts(text: str) -> None:
    assert b"hush" not in clean_text(text.encode())


def test_other_texts_stay() -> None:
    text = (
        b"Claiming lport token-service for this chassis.\n"
        b"bypass=1 tunnel_key=7 key=flow ssl://[fd00::1]:6642 secretary=anna\n"
    )
    assert clean_text(text, ["true", "/etc/ovn"]) == text


def test_secrets_in_rows() -> None:
    """Names and DNS records decide about packets, so they stay."""

    def row(secret: str) -> dict[str, object]:
        own = [["northbound.ovn:claims:token", "[]"], ["bgp-password", secret], ["note", '"]] x']]
        return {
            "external_ids": ["map", own],
            "records": ["map", [["secret", "10.0.0.1"]]],
            "ports": ["set", ["token", "b"]],
        }

    assert json.loads(clean_rows(json.dumps(row('a "hush"]]'), separators=(",", ":")).encode())) == row("(removed)")


def test_secrets_in_comments() -> None:
    def row(secret: str) -> dict[str, object]:
        entry = json.dumps({"comment": f"pipeline 17, token={secret}", "number": 1})
        return {
            "external_ids": ["map", [["northbound.ovn:journal:change:1", entry], ["comment", f"password: {secret}"]]]
        }

    assert json.loads(clean_rows(json.dumps(row('"hush"'), separators=(",", ":")).encode())) == row("(removed)")


def sent(content: bytes) -> str:
    """Return a file as the module sends it."""
    return base64.b64encode(zlib.compress(content, 1)).decode()


def test_hosts_choose_neither_paths_nor_the_size(tmp_path: Path) -> None:
    store = SentFiles(str(tmp_path))
    files = {
        "../../outside": sent(b"x"),
        "system/time.txt": sent(b"now"),
        "system/load.txt": "!",
        "logs/kernel.log": sent(bytes(33 << 20)),
    }
    hosts = ["../a", "A", "a"]
    for host in hosts:
        store.keep(
            host,
            None,
            {
                "files": {**files, "logs/journal.log": sent(os.urandom(400000))},
                "missing": {"/etc": "x", "system/disks.txt": "a\n\x1bb"},
            },
        )
    store.keep("silent", None, {"files": [], "failed": True})
    file = io.BytesIO()
    contents = pack(file, store, 1 << 20, {}, [*hosts, "silent"], [])
    missing = {entry["name"]: entry["why"] for entry in contents["missing"]}
    assert len(file.getvalue()) <= 1 << 20
    assert [name for name in zipfile.ZipFile(file).namelist() if "time" in name] == [
        f"hosts/{name}/system/time.txt" for name in ("_._a", "A", "a+2")
    ]
    assert not [name for name in (*zipfile.ZipFile(file).namelist(), *missing) if "outside" in name or "etc" in name]
    assert "damaged or oversized" in missing["hosts/A/logs/kernel.log"]
    assert "damaged or oversized" in missing["hosts/A/system/load.txt"]
    assert "size limit" in missing["hosts/a+2/logs/journal.log"]
    assert missing["hosts/A/system/disks.txt"] == "a \N{REPLACEMENT CHARACTER}b"
    assert "hosts/silent/" in missing


def test_newest_database_first() -> None:
    def state(index: int, connected: bool = False, leader: bool = False) -> dict[str, object]:
        return {"OVN_Southbound": {"responds": True, "connected": connected, "leader": leader, "index": index}}

    found = {"old": state(5), "away": {}, "cut": state(9), "leader": state(8, True, True), "follower": state(7, True)}
    assert [source["host"] for source in database_sources(found)["sources"]] == ["follower", "leader", "cut", "old"]
