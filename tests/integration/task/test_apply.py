# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guards of the apply playbook, on real daemons. Its steps run in this process, so a test can act between them."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.apply import ApplyRun, ApplySettings
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.repository.site import DocumentSite
from ansible_collections.northbound.ovn.tests.support.copies import install
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import Result, run_module
from ansible_collections.northbound.ovn.tests.support.traced_network import nbctl, simulation

DEFAULTS = ApplySettings(
    check=False,
    diff=False,
    expectations=[],
    digest="",
    prune_limit="100%",
    only_own=False,
    repository="",
    managed_elsewhere=[],
    wait="sb",
    comment="",
)
CONNECTS = [{"from": {"ports": ["web-1"]}, "to": {"ports": ["web-2"]}, "expect": "allow"}]


def shop(**second_port: Any) -> dict[str, Any]:
    ports = [{"name": f"web-{number}", "addresses": [f"02:00:00:00:00:0{number} 10.1.0.{number}"]} for number in (1, 2)]
    ports[1].update(second_port)
    return {"logical_switches": [{"name": "web", "ports": ports}]}


CHANGED = shop(external_ids={"note": "changed"})


class CentralHost:
    """Runs the modules. Just before the first write, it runs the ovn-nbctl commands of another team."""

    def __init__(self, site: Site, commands: tuple[str, ...]) -> None:
        self._site = site
        self._commands = commands

    def call(self, module: str, options: Mapping[str, Any], check: bool = False, diff: bool = False) -> Result:
        if module == "topology" and not check and self._commands:
            nbctl(self._site, *self._commands)
            self._commands = ()
        return run_module(module, options, check=check, diff=diff, fails=None, warnings=True)

    def say(self, line: str) -> None:
        print(line)


def apply(site: Site, document: dict[str, Any], *meanwhile: str, fails: str = "", **settings: Any) -> None:
    both = {"remotes": site.nb.remotes, "sb_remotes": site.sb.remotes}
    defaults = {
        "topology": both,
        "sync": both,
        "topology_owner_info": {"remotes": site.nb.remotes},
        "port_binding_info": {"remotes": site.sb.remotes},
        "reachability": simulation(site),
    }
    run = {"owners": ["shop"], "existing": ["shop"], "is_partial": False, "user": "test"}
    documents = DocumentSite(CentralHost(site, meanwhile), run, {"shop": json.dumps(document)}, [], defaults)
    answer = ApplyRun(documents, replace(DEFAULTS, **settings)).answer()
    assert bool(answer.failure) is bool(fails), answer.lines
    assert fails in "\n".join(answer.lines), answer.lines


def second_port(site: Site) -> dict[str, Any]:
    return site.nb.row("Logical_Switch_Port", ["name", "==", "web-2"])


@pytest.fixture
def site(directory: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Site]:
    release = max(suites())
    install(release, monkeypatch)
    site = Site(directory, release)
    apply(site, shop())
    yield site
    site.stop()


def test_unreviewed_change_is_not_written(site: Site) -> None:
    apply(site, CHANGED, digest="0123456789ab", fails="the change is not the reviewed one")
    assert "note" not in dict(second_port(site)["external_ids"][1])


def test_manual_change_after_the_plan_is_not_overwritten(site: Site) -> None:
    apply(site, CHANGED, "lsp-set-enabled web-2 disabled", fails="digest")
    assert second_port(site)["enabled"] is False


def test_failed_test_on_the_site_rolls_back(site: Site) -> None:
    other_team = ("pg-add other web-2", "acl-add other to-lport 2000 ip drop")
    apply(site, CHANGED, *other_team, expectations=CONNECTS, fails="The test on the site failed")
    assert "note" not in dict(second_port(site)["external_ids"][1])


def test_lost_binding_rolls_back(site: Site) -> None:
    site.add("h1")
    site.plug("h1", "web-2")
    site.until("web-2", "chassis", site.uuid("h1"))
    moved = shop(options={"iface-id-ver": "another interface"})
    apply(site, moved, expectations=CONNECTS, wait="hv", fails="no longer bound to a chassis")
    site.until("web-2", "chassis", site.uuid("h1"))


def test_only_own(site: Site) -> None:
    crm = {"logical_switches": [{"name": "crm"}]}
    run_module("topology", {"remotes": site.nb.remotes, "owner": "crm", "document": crm})
    document = shop()
    acl = {"direction": "to-lport", "priority": 7, "match": "ip", "action": "allow"}
    document["logical_switches"].append({"name": "crm", "acls": [acl]})
    apply(site, document, only_own=True, fails="only_own refuses")
    assert site.nb.rows("ACL") == []


def test_prune_limit(site: Site) -> None:
    document = shop()
    document["logical_switches"][0]["ports"].pop()
    apply(site, document, prune_limit="20%", fails="prune_limit: 20% of")
    assert len(site.nb.rows("Logical_Switch_Port")) == 2
    apply(site, document, prune_limit="50%")
    assert site.nb.row("Logical_Switch_Port")["name"] == "web-1"
