# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each key declares how its edits interrupt running workloads."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition import keys
from ansible_collections.northbound.ovn.tests.support.generators.network_edits import RUNNING, edits
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_gateways
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.steps import Bench

DECLARED = yaml.safe_load(Path(__file__).with_name("key_effects.yml").read_text())
SECTIONS = {section.__name__: section for section in keys.Section.__subclasses__()}


@pytest.fixture
def site(bench: Bench, sb: Ovsdb) -> Networks:
    add_gateways(sb, "h1", "h2")
    return Networks(bench.db, sb)


def test_each_key_is_declared() -> None:
    declared = {section: set(effects) for section, effects in DECLARED.items()}
    assert declared == {name: set(section.by_name) for name, section in SECTIONS.items()}, "complete key_effects.yml"


@pytest.mark.nightly
@pytest.mark.parametrize("section", SECTIONS)
def test_declared_effects_are_reported(site: Networks, section: str) -> None:
    """Make each edit of a key while all workloads run, and take it back."""

    def interruptions(definition) -> set[str]:
        site.nb.transact({"op": "update", "table": "Logical_Switch_Port", "where": [], "row": {"up": True}})
        task = {**site.remotes, **definition, "prune_limit": "100%", "protect_running": False}
        result = run_module("network", task, warnings=True)
        return {entry["code"] for entry in result["interruptions"]}

    observed: dict[str, set[str]] = {key: set() for key in SECTIONS[section].by_name}
    for edit in edits():
        if edit.section != section:
            continue
        interruptions({"name": RUNNING["name"], "state": "absent"})
        interruptions(RUNNING)
        observed[edit.key] |= interruptions(edit.definition) | interruptions(RUNNING)

    for key, codes in observed.items():
        assert sorted(codes) == DECLARED[section][key], key
