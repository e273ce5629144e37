# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problems in the document of a network name the keys that its user has written."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.allocation.allocate import (
    AssignedAddresses,
    choose,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import read_network
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.generate.compile import (
    SiteFacts,
    compile_network,
)
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.wording import NetworkWording
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.nodes import Problems, nodes
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.routes import RouterRows
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import parse_version

SHOP = {"name": "shop", "subnets": {"web": {"cidr": "10.1.0.0/24"}}, "workloads": {"web-1": {}}}


def _problems(document: dict[str, Any]) -> Problems:
    network = read_network({**SHOP, "document": document})
    site = SiteFacts(None, [], 1442, parse_version("25.03"), RouterRows(), {})
    rows = compile_network(network, choose(network, AssignedAddresses(), lambda _domain: {}), site)
    problems = Problems(wording=NetworkWording(network, rows))
    nodes(rows.document, problems)
    return problems


@pytest.mark.parametrize(
    ("switch", "path"),
    [
        ({"name": "other", "wrong": 1}, "document.logical_switches[0].wrong"),
        ({"name": "shop-web", "wrong": 1}, "subnets.web with document.logical_switches[0].wrong"),
        (
            {"name": "shop-web", "ports": [{"name": "web-1", "wrong": 1}]},
            "workloads.web-1 with document.logical_switches[0].ports[0].wrong",
        ),
        ({"name": "shop-web", "ports": ["not a row"]}, "subnets.web with document.logical_switches[0]"),
    ],
)
def test_path_is_the_key_of_the_row(switch: dict[str, Any], path: str) -> None:
    assert [problem.path for problem in _problems({"logical_switches": [switch]}).found] == [path]


def test_values_that_look_like_paths_stay() -> None:
    (problem,) = _problems({"logical_switches": [{"name": "other", "ports": "logical_routers[0]"}]}).found
    assert "logical_routers[0]" in problem.message


def test_one_error_is_the_whole_message() -> None:
    problems = _problems({"logical_switches": [{"name": "other", "wrong": 1}]})
    with pytest.raises(InvalidValue) as raised:
        problems.raise_if_any()
    assert raised.value.message == problems.found[0].message


def test_mistake_in_a_rule_has_the_option_of_the_network() -> None:
    with pytest.raises(InvalidValue) as raised:
        read_network({**SHOP, "security_groups": {"web": [{"direction": "ingress", "protocol": "tcp", "ports": []}]}})
    assert raised.value.option == "security_groups.web[0].ports"
    assert raised.value.remedy
