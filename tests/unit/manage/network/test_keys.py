# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each key that the module network accepts is documented."""

from __future__ import annotations

import re

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network import (
    dhcp_option,
    links,
    peers,
    rules,
    workloads,
)
from ansible_collections.northbound.ovn.tests.support.runner import load

KEYS = {
    "uplink": links.UPLINK_KEYS,
    "subnets": (*links.SUBNET_KEYS, *dhcp_option.DHCP_KEYS),
    "workloads": workloads.WORKLOAD_KEYS,
    "load_balancers": workloads.BALANCER_KEYS,
    "security_groups": rules.RULE_KEYS,
    "unmatched": rules.UNMATCHED_KEYS,
    "peers": peers.PEER_KEYS,
}


@pytest.mark.parametrize("option", KEYS)
def test_keys_are_documented(option: str) -> None:
    documentation = yaml.safe_load(load("network").DOCUMENTATION)["options"][option]
    documented = {*documentation.get("suboptions", ()), *re.findall(r"\bC\((\w+)", str(documentation["description"]))}
    assert set(KEYS[option]) - documented == set()
