# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guide to the roles shows the files of examples/roles, whose playbook the `basic` scenario runs."""

from __future__ import annotations

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

EXAMPLE = ROOT / "examples/roles"


@pytest.mark.parametrize("name", ["inventory.yml", "site.yml"])
def test_guide_shows_the_example(name):
    content = (EXAMPLE / name).read_text().removeprefix("---\n")
    assert f"```yaml\n# {name}\n{content}```" in (ROOT / "docs/guides/use-the-roles.md").read_text()


def test_scenario_has_the_groups_of_the_example():
    example = yaml.safe_load((EXAMPLE / "inventory.yml").read_text())
    scenario = yaml.safe_load((ROOT / "molecule/basic/inventory.yml").read_text())
    for group in ("ovn_central", "ovn_chassis"):
        assert scenario[group] == example[group]
