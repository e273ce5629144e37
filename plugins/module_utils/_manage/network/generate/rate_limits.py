# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Limit the packets that a network's rules send to ovn-controller, which logs and rejects for all networks. Pure."""

from __future__ import annotations

from ...._ovn.match.acl_terms import STOPS
from ...._ovn.tables.forms import BOOLEANS
from ...._ovn.tables.releases import Version
from ...._ovn.tables.safe_defaults import is_safe
from ...security_groups.text import Row
from ..definition.model import DesiredNetwork
from .acls import unmatched_name
from .document import SourcedDocument

REJECTS = 1000  # in a second, on each chassis; further packets are dropped


def add_rate_limits(rows: SourcedDocument, network: DesiredNetwork, release: Version) -> None:
    """Add the meters for the ACLs that drop, reject or audit. Call it before the rows of `document` are merged."""
    audit = unmatched_name(network)
    limited: list[Row] = []
    for port_group in rows.document.get("port_groups", ()):
        limited += [acl for acl in port_group["acls"] if acl["action"] in STOPS or acl.get("name") == audit]
    _limit_logs(rows, network, limited)
    if _can_limit_rejects(limited, release):
        _limit_rejects(rows, network)


def _limit_logs(rows: SourcedDocument, network: DesiredNetwork, acls: list[Row]) -> None:
    logging = [acl for acl in acls if BOOLEANS.get(str(acl.get("log")).lower()) and "meter" not in acl]
    if not logging:
        return
    name = network.names.log_meter
    # With `fair`, each ACL has the whole rate, so that one flood hides no other rule's packets.
    rows.add("meters", "unmatched", {**_meter(name, network.unmatched.rate), "fair": True})
    for acl in logging:
        acl["meter"] = name


def _can_limit_rejects(acls: list[Row], release: Version) -> bool:
    """Whether an ACL rejects, and a meter for it would not crash ovn-controller."""
    rejecting = [acl for acl in acls if acl["action"] == "reject"]
    if not rejecting:
        return False
    if is_safe("a reject meter beside drop rules", release):
        return True
    # The flows of an ACL for all IP packets merge with no others.
    merging = {_level(acl) for acl in rejecting if not acl["match"].endswith(" && ip")}
    return merging.isdisjoint(_level(acl) for acl in acls if acl["action"] != "reject")


def _limit_rejects(rows: SourcedDocument, network: DesiredNetwork) -> None:
    name = network.names.reject_meter
    rows.add("meters", "security_groups", _meter(name, REJECTS))
    rows.add("copps", "security_groups", {"name": name, "meters": {"reject": name}})
    subnets = {network.names.switch(subnet) for subnet in network.subnets}
    for switch in rows.document.get("logical_switches", ()):
        if switch["name"] in subnets:
            switch["copp"] = name


def _level(acl: Row) -> tuple[str, int, bool]:
    """Return what is equal for ACLs whose flows can merge."""
    return acl["direction"], acl["priority"], acl.get("apply_after_lb", False)


def _meter(name: str, rate: int) -> Row:
    return {"name": name, "unit": "pktps", "bands": [{"rate": rate, "burst_size": rate}]}
