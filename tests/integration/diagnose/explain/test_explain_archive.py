# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook explain answers from an archive of collect, without an inventory."""

from __future__ import annotations

import json
import zipfile
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program, suites
from ansible_collections.northbound.ovn.tests.support.samples.traced_network import nbctl
from ansible_collections.northbound.ovn.tests.support.sandboxes import install

pytestmark = pytest.mark.nightly


def write_archive(directory: Path, release: str) -> None:
    """Write site.zip for a site in which web-1 is disabled."""
    site = Site(directory, release)
    try:
        for n in (1, 2):
            nbctl(site, "--may-exist ls-add web", f"lsp-add web web-{n}")
            nbctl(site, f'lsp-set-addresses web-{n} "02:00:00:00:00:0{n} 10.1.0.1{n}"')
        site.nb.ctl("--wait=sb", "lsp-set-enabled", "web-1", "disabled")
        with zipfile.ZipFile(directory / "site.zip", "w") as archive:
            archive.writestr("contents.json", json.dumps({"format": 1, "missing": [], "files": []}))
            for name, server in (("Northbound", site.nb), ("Southbound", site.sb)):
                archive.writestr(f"databases/OVN_{name}.db", run(program("ovsdb-client"), "backup", server.unix))
    finally:
        site.stop()


def test_archive_in_place_of_a_site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    release = list(suites())[-1]
    install(release, monkeypatch)
    write_archive(directory, release)
    question = ["northbound.ovn.explain", "-efrom=web-1", "-eto=web-2"]
    (status, output), (refusal_status, refusal) = run_playbooks(
        directory, [[*question, f"-eovn_archive={file}"] for file in ("site.zip", "missing.zip")]
    )
    assert (status, refusal_status) == (0, 2), output + refusal
    assert "Run      on a central host: ovn-nbctl --no-leader-only set Logical_Switch_Port web-1 enabled=true" in output
    assert "No host was contacted." in output
    assert "ovn_archive: " in refusal.rpartition("TASK [Show the answer]")[2]
