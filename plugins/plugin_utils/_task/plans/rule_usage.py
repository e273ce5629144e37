# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Add up how often the rules of the Northbound have been used on all chassis, also across restarts."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime, timezone
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.named import label_of

Row = dict[str, Any]

FORMAT = 1
_SHOWN = 20  # rules in the output; the file has all
_SENDERS = 3
_PARENTS = {
    "Logical_Switch": ("acls", "load_balancer"),
    "Port_Group": ("acls",),
    "Logical_Router": ("nat", "static_routes", "policies", "load_balancer"),
}
_RULES = ("ACL", "NAT", "Logical_Router_Static_Route", "Logical_Router_Policy", "Load_Balancer")


def rules_used(
    hostvars: Mapping[str, Any], chassis: Sequence[str], network: Mapping[str, Any], now: float, earlier: Any = None
) -> Row:
    """Add the counts of the chassis to an earlier result.

    :param network: the result of `nb_info`.
    :param now: seconds since 1970.
    """
    if earlier and (not isinstance(earlier, Mapping) or earlier.get("format") != FORMAT):
        raise AnsibleFilterError(
            "ovn_rule_usage_file: the file exists, but is not a result of this playbook. Choose another name, "
            "or remove the file."
        )
    rules = dict(_named(network["tables"], (earlier or {}).get("rules", {})))
    readings = dict((earlier or {}).get("readings", {}))
    alike = Counter(uuid[:8] for uuid in rules)
    missing = []
    senders: dict[str, Counter[str]] = {}
    for host in chassis:
        result = hostvars[host].get("__ovn_usage") or {}
        found = result.get("rules")
        if found is None:
            missing.append(host)
            continue
        for acl, counts in result.get("senders", {}).items():
            senders.setdefault(acl, Counter()).update(counts)
        before = readings.get(host, {"time": 0, "rules": {}})
        for uuid, rule in rules.items():
            if uuid[:8] in found and alike[uuid[:8]] == 1:  # the flows tell no more of the uuid
                _add(rule, found[uuid[:8]], before["rules"].get(uuid[:8]), before["time"], now)
                rule["chassis"] = sorted({*rule["chassis"], host})
        readings[host] = {
            "time": now,
            "rules": {short: [count["packets"], count["size"]] for short, count in found.items()},
        }
    return {
        "usage": {"format": FORMAT, "rules": rules, "readings": readings},
        "lines": [*_lines(rules, missing, senders)],
    }


def _named(tables: Mapping[str, Sequence[Row]], earlier: Mapping[str, Row]) -> Iterator[tuple[str, Row]]:
    """Return the existing rules with their names, and their counts so far."""
    of = {
        rule: row["name"]
        for table, columns in _PARENTS.items()
        for row in tables[table]
        for column in columns
        for rule in row[column]
    }
    for table in _RULES:
        for row in tables[table]:
            empty: Row = {"packets": 0, "bytes": 0, "since": None, "last": None, "complete": True, "chassis": []}
            yield (
                row["_uuid"],
                {**empty, **earlier.get(row["_uuid"], {}), **_description(table, row), "of": of.get(row["_uuid"])},
            )


def _description(table: str, row: Row) -> Row:
    return {"table": table, "name": label_of(table, row), "action": row.get("action")}


def _add(rule: Row, count: Mapping[str, Any], before: Sequence[int] | None, read: float, now: float) -> None:
    """Add what a chassis has counted since the last reading."""
    packets, size = count["packets"], count["size"]
    if before and now - count["oldest"] <= read:  # some flow has counted since then
        packets, size = max(0, packets - before[0]), max(0, size - before[1])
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
    dropping, others = (
        [rule for rule in used if (rule["action"] in ("drop", "reject")) == drops] for drops in (True, False)
    )
    for title, some in (("Unused", unused), ("Dropping", dropping), ("Used", others)):
        if some:
            yield f"{title}:"
        for rule in some[:_SHOWN]:
            name = f"{rule['table']} {rule['name']}" + (f" of {rule['of']}" if rule["of"] else "")
            least = "" if rule["complete"] else "at least "
            text = (
                (
                    f"{least}{rule['packets']} packet{'s' if rule['packets'] > 1 else ''}, {rule['bytes']} bytes, "
                    f"last {rule['last']}"
                )
                if rule["packets"]
                else f"no packet since {rule['since']}"
            )
            doubt = "" if rule["complete"] or rule["packets"] else ", but some may not have been counted"
            sent = ", ".join(
                f"{address} ({packets})"
                for address, packets in senders.get(rule["name"], Counter()).most_common(_SENDERS)
            )
            yield f"{name}: {text}{doubt}" + (f", logged from {sent}" if sent else "")
        if len(some) > _SHOWN:
            yield f"And {len(some) - _SHOWN} more."
    if len(counted) < len(rules):
        yield f"Rules without a flow of their own on these chassis: {len(rules) - len(counted)}."
    if missing:
        yield f"Not read: {', '.join(missing)}. Run the playbook again when these hosts respond."
