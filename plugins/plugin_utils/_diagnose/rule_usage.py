# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Add up how often the rules of the Northbound have been used on all chassis, also across restarts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import and_more
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.relations import load_balancers_of
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.named import label_of

Row = dict[str, Any]

FORMAT = 1
_SHOWN = 20  # rules in the output; the file has all
_SENDERS = 3
_DROPS = ("drop", "reject")
_PARENTS = {
    "Logical_Switch": ("acls",),
    "Port_Group": ("acls",),
    "Logical_Router": ("nat", "static_routes", "policies"),
}
_RULES = ("ACL", "NAT", "Logical_Router_Static_Route", "Logical_Router_Policy", "Load_Balancer")


def rules_used(read: Mapping[str, Any], network: Mapping[str, Any], now: float, earlier: Any = None) -> Row:
    """Add the counts of the chassis to an earlier result.

    :param read: the result of each host that was asked; empty if it has none.
    :param network: the result of `nb_info`.
    :param now: seconds since 1970.
    """
    if earlier and (not isinstance(earlier, Mapping) or earlier.get("format") != FORMAT):
        raise InvalidValue(
            "the file exists, but is not a result of this playbook",
            option="ovn_rule_usage_file",
            remedy="choose another name, or remove the file",
        )
    earlier = earlier or {}
    rules = dict(_named(network["tables"], earlier.get("rules", {})))
    readings = dict(earlier.get("readings", {}))
    by_prefix = _by_prefix(rules)
    missing = []
    senders: dict[str, Counter[str]] = {}
    for host, result in read.items():
        counts = result.get("rules")
        if counts is None:
            missing.append(host)
            continue
        for acl, packets in result.get("senders", {}).items():
            senders.setdefault(acl, Counter()).update(packets)
        before = readings.get(host, {"time": 0, "rules": {}})
        for prefix, rule in by_prefix.items():
            if prefix in counts:
                _add(rule, counts[prefix], before["rules"].get(prefix), before["time"], now)
                rule["chassis"] = sorted({*rule["chassis"], host})
        totals = {prefix: [count["packets"], count["size"]] for prefix, count in counts.items()}
        readings[host] = {"time": now, "rules": totals}
    return {
        "usage": {"format": FORMAT, "rules": rules, "readings": readings},
        "lines": list(_lines(rules, missing, senders)),
    }


def _by_prefix(rules: Mapping[str, Row]) -> dict[str, Row]:
    """Return the rules by the first 8 digits of their uuid, if these are unique. The flows tell no more of it."""
    alike = Counter(uuid[:8] for uuid in rules)
    return {uuid[:8]: rule for uuid, rule in rules.items() if alike[uuid[:8]] == 1}


def _named(tables: Mapping[str, Sequence[Row]], earlier: Mapping[str, Row]) -> Iterator[tuple[str, Row]]:
    """Return the existing rules with their names, and their counts so far."""
    groups = {group["_uuid"]: group for group in tables.get("Load_Balancer_Group", ())}
    parent_of = {}
    for table, columns in _PARENTS.items():
        for row in tables[table]:
            for column in columns:
                parent_of.update(dict.fromkeys(row[column], row["name"]))
            parent_of.update(dict.fromkeys(load_balancers_of(row, groups), row["name"]))
    for table in _RULES:
        for row in tables[table]:
            uuid = row["_uuid"]
            rule: Row = {"packets": 0, "bytes": 0, "since": None, "last": None, "complete": True, "chassis": []}
            rule.update(earlier.get(uuid, {}))
            rule.update(table=table, name=label_of(table, row), action=row.get("action"), of=parent_of.get(uuid))
            yield uuid, rule


def _add(rule: Row, count: Mapping[str, Any], before: Sequence[int] | None, read: float, now: float) -> None:
    """Add what a chassis has counted since the last reading."""
    packets = count["packets"]
    size = count["size"]
    if before and now - count["oldest"] <= read:  # some flow has counted since then
        packets_before, size_before = before
        packets = max(0, packets - packets_before)
        size = max(0, size - size_before)
    if before and now - count["newest"] > read:  # some flow has not, and was written again
        rule["complete"] = False
    rule["packets"] += packets
    rule["bytes"] += size
    rule["since"] = min(filter(None, (rule["since"], _time(now - count["oldest"]))))
    if packets:
        rule["last"] = max(filter(None, (rule["last"], _time(now - count["idle"]))))


def _time(seconds: float) -> str:
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="seconds")


def _lines(rules: Mapping[str, Row], missing: Sequence[str], senders: Mapping[str, Counter[str]]) -> Iterator[str]:
    """Describe the rules without packets, and those with the most."""
    counted = [rule for rule in rules.values() if rule["chassis"]]
    unused = sorted((rule for rule in counted if not rule["packets"]), key=lambda rule: str(rule["since"]))
    used = sorted((rule for rule in counted if rule["packets"]), key=lambda rule: -int(rule["packets"]))
    yield from _section("Unused", unused, senders)
    yield from _section("Dropping", [rule for rule in used if rule["action"] in _DROPS], senders)
    yield from _section("Used", [rule for rule in used if rule["action"] not in _DROPS], senders)
    yield f"{len(unused)} of {len(counted)} counted rules have matched no packet."
    if len(counted) < len(rules):
        yield f"Rules without a flow of their own on these chassis: {len(rules) - len(counted)}."
    if missing:
        yield f"Not read: {', '.join(missing)}. Run the playbook again when these hosts respond."


def _section(title: str, rules: Sequence[Row], senders: Mapping[str, Counter[str]]) -> Iterator[str]:
    if not rules:
        return
    yield f"{title}:"
    for rule in rules[:_SHOWN]:
        line = f"{rule['table']} {rule['name']}"
        if rule["of"]:
            line += f" of {rule['of']}"
        line += f": {_usage(rule)}"
        frequent = senders.get(rule["name"], Counter()).most_common(_SENDERS)
        if frequent:
            line += ", logged from " + ", ".join(f"{address} ({packets})" for address, packets in frequent)
        yield line
    if len(rules) > _SHOWN:
        yield f"{and_more(len(rules) - _SHOWN).capitalize()}."


def _usage(rule: Row) -> str:
    """Describe the packets of a rule."""
    if not rule["packets"]:
        doubt = "" if rule["complete"] else ", but some may not have been counted"
        return f"no packet since {rule['since']}{doubt}"
    least = "" if rule["complete"] else "at least "
    noun = "packets" if rule["packets"] > 1 else "packet"
    return f"{least}{rule['packets']} {noun}, {rule['bytes']} bytes, last {rule['last']}"
