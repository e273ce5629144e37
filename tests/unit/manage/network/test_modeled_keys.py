# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each key is part of the model in tests/support/meaning, or has a reason why it does not decide who can connect."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition import keys
from ansible_collections.northbound.ovn.tests.support.meaning.generator import random_site

_BOOT = "bootfile_name bootfile_name_alt next_server tftp_server tftp_server_address path_prefix"
IRRELEVANT = {
    "it chooses addresses, which the model takes from the result": {
        keys.NetworkKeys: "addresses",
        keys.SavedKeys: "uplink subnets gateways workloads floating_ips load_balancers",
        keys.SubnetKeys: "gateway",
        keys.WorkloadKeys: "address mac was",
        keys.BalancerKeys: "was",
    },
    "it configures guests, and the model starts with configured ones": {
        keys.SubnetKeys: "dns domain dhcp",
        keys.DhcpKeys: f"server router lease_time {_BOOT}",
    },
    "it names something, or decides what is reported": {
        keys.NetworkKeys: "port_prefix",
        keys.WorkloadKeys: "port names on_demand",
        keys.BalancerKeys: "names",
        keys.RuleKeys: "log severity meter name comment",
        keys.UnmatchedKeys: "log rate",
    },
    "it limits the size of packets": {keys.UplinkKeys: "mtu", keys.SubnetKeys: "mtu"},
    "it only concerns link-local addresses": {keys.SubnetKeys: "link_local"},
    "it is part of the uplink's name, and the model has one uplink": {keys.UplinkKeys: "vlan"},
}


def sections(definition: dict[str, Any]) -> Iterator[tuple[type[keys.Section], Any]]:
    """Yield each value of a definition that may have keys."""
    yield keys.NetworkKeys, definition
    yield keys.UplinkKeys, definition["uplink"]
    yield keys.UnmatchedKeys, definition["unmatched"]
    yield from ((keys.WorkloadKeys, workload) for workload in definition["workloads"].values())
    yield from ((keys.PeerKeys, peer) for peer in definition["peers"].values())
    for subnet in definition["subnets"].values():
        yield keys.SubnetKeys, subnet
        yield keys.OutsideKeys, subnet.get("outside")
    for balancer in definition["load_balancers"].values():
        yield keys.BalancerKeys, balancer
        yield keys.BackendKeys, balancer["to"]
    for rules in definition["security_groups"].values():
        for rule in rules:
            yield keys.RuleKeys, rule
            for ends in (rule.get("from"), rule.get("to")):
                yield from ((keys.EndKeys, end) for end in (ends if isinstance(ends, list) else [ends]))


def test_each_key_is_judged_or_irrelevant() -> None:
    judged = set()
    for seed in range(50):
        for definition in random_site(seed):
            for section, value in sections(definition):
                if isinstance(value, dict):
                    judged |= {(section.__name__, key) for key in value}
    irrelevant = set()
    for of_reason in IRRELEVANT.values():
        for section, names in of_reason.items():
            irrelevant |= {(section.__name__, key) for key in names.split()}
    declared = {(section.__name__, key) for section in keys.Section.__subclasses__() for key in section.by_name}

    assert declared - judged == irrelevant, "add the key to the model and its generator, or to IRRELEVANT"
