# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Misspelled names of groups and variables in the inventory."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.inventory import inventory_names
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

SITE = {"all": ["c1", "h1"], "ungrouped": [], "ovn_central": ["c1"], "ovn_chassis": ["h1"]}


@pytest.mark.parametrize(
    ("groups", "refused"),
    [
        (
            {"ovn_chassis": [], "ovn_chasis": ["h1"]},
            ["Group ovn_chasis: northbound.ovn does not use this group; did you mean ovn_chassis?"],
        ),
        (
            {"ovn_chassis": [], "ovn-chassis": ["h1"]},
            ["Group ovn-chassis: northbound.ovn does not use this group; did you mean ovn_chassis?"],
        ),
        (
            {"ovn_central": [], "ovn_centrla": ["c1"]},
            ["Group ovn_centrla: northbound.ovn does not use this group; did you mean ovn_central?"],
        ),
        ({"ovn_chassis": []}, []),  # databases only
        ({"ovn_chassis": [], "ovn_chasis": []}, []),
        (
            {
                "ovn_chassis": [],
                "ovn_chassis_rack1": ["h1"],
                "ovn_chassis2": ["h2"],
                "chassis": ["h3"],
                "hypervisors": ["h4"],
            },
            [],
        ),
    ],
)
def test_groups(groups: dict[str, list[str]], refused: list[str]) -> None:
    assert inventory_names({**SITE, **groups}, []) == {"refusals": refused, "warnings": []}


def test_groups_that_stop_no_run() -> None:
    """A site may work without them."""
    found = inventory_names({**SITE, "ovn_client": ["x"], "ovn_chasis": ["h2"], "ovn_chassi": ["h1"]}, [])
    assert found["refusals"] == []
    assert [warning.object for warning in found["warnings"]] == ["Group ovn_chasis", "Group ovn_client"]


def test_variables() -> None:
    own = ["ovn_color", "ovn_site", "ovn_rack", "ovn_networks", "ovn_dns_servers", "ovn_vlan", "ovn_cost"]
    found = inventory_names(SITE, [["ovn_controler_gateway", "ovn_ipsce", "ovn_adress", "ovn_address", *own]])
    assert [re.sub(": .*mean", " ->", warning.text) for warning in found["warnings"]] == [
        "Variable ovn_adress -> ovn_address?",
        "Variable ovn_controler_gateway -> ovn_controller_gateway?",
        "Variable ovn_ipsce -> ovn_ipsec?",
    ]


def stopping(groups: dict[str, list[str]], *variables: list[str], applies_settings: bool = True) -> list[str]:
    found = inventory_names({**SITE, **groups}, variables, applies_settings)
    return [*found["refusals"], *(warning.object for warning in found["warnings"] if not warning.existing)]


def test_typo_stops_a_run_that_applies_settings() -> None:
    groups = {"ovn_chasis": ["h2"]}
    variables = [["ovn_address"], ["ovn_adress", "ovn_controller_bridge_mapping"]]
    assert stopping(groups, *variables) == [
        "Group ovn_chasis",
        "Variable ovn_adress",
        "Variable ovn_controller_bridge_mapping",
    ]
    assert stopping(groups, *variables, applies_settings=False) == []


def test_own_names_stop_no_run() -> None:
    groups = ["ovs_chassis", "vpn_clients", "ovn_chassis2", "ovn-controller", "ovn-database", "ovn-sb-db-relay"]
    variables = ["ovn_addresses", "ovn_address6", "ovn_hosts", "ovn_ttl", "ovn_controller_image", "ovn_nb_connection"]
    derived = ["ovn_controller_encap_ip", "ovn_controller_encap_ips"]
    assert stopping({group: ["x"] for group in groups}, variables, derived) == []


def test_variables_of_the_last_release_stay_silent() -> None:
    removed = ["ovn_production", "ovn_pki_ca_copies", "ovn_northd_test_programs"]
    assert inventory_names(SITE, [removed], applies_settings=True) == {"refusals": [], "warnings": []}


def test_every_variable_is_known() -> None:
    names = {
        option
        for path in ROOT.glob("roles/*/meta/argument_specs.yml")
        for entry in yaml.safe_load(path.read_text())["argument_specs"].values()
        for option in entry.get("options", {})
    }
    tables = "".join((ROOT / page).read_text() for page in ("docs/reference/playbooks.md", "docs/guides/deploy.md"))
    names |= set(re.findall(r"^\|.*?`(ovn_\w+)` \|", tables, re.MULTILINE))
    for pattern in ("molecule/*/inventory.yml", "examples/**/*.yml"):
        names |= {name for path in ROOT.glob(pattern) for name in re.findall(r"\bovn_\w+(?=:)", path.read_text())}
    assert len(names) > 150
    assert inventory_names(SITE, [names])["warnings"] == []
