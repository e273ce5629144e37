# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and check the options of a network, without a database. Pure.

A key goes through three files on its way to the database:

1. It is listed and read with an `OptionReader`: here at the top level, in `links` for the uplink and the subnets, and
   in `workloads` for workloads and load balancers. `values` has the readers of names and addresses.
2. Its value is a field of a class in `model`.
3. `compile` turns this field into columns of rows.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Optional

from ..._ovn.values import InvalidPolicy, listed, mapping, text
from ..security_groups.security_groups import RulePlace, check_rule, group_names
from . import values
from .entry import OptionMistakes, OptionReader, named_entries, readable
from .links import check_overlaps, read_subnet, read_uplink
from .model import Balancer, DesiredNetwork, Subnet, Workload
from .workloads import Surroundings, read_balancer, read_workload

KEYS = ("name", "uplink", "subnets", "workloads", "load_balancers", "security_groups", "document", "addresses")
# the keys of the option and the result `addresses`
SAVED = ("uplink", "subnets", "workloads", "floating_ips", "load_balancers")
_SECTIONS = ("subnets", "security_groups", "workloads", "load_balancers")  # the keys with entries by name


def is_network(document: Any) -> bool:
    """Return whether a document is a network in short form. No table is called `name`."""
    return isinstance(document, Mapping) and "name" in document


def read_network(given: Mapping[str, Any]) -> DesiredNetwork:
    """Return the network that the keys in `KEYS` describe.

    :raises InvalidValue: lists the keys that are wrong.
    """
    try:
        return _network(given)
    except InvalidPolicy as e:
        raise e.for_task() from None


def _network(given: Mapping[str, Any]) -> DesiredNetwork:
    mistakes = OptionMistakes()
    top = OptionReader(given, KEYS, "", mistakes)
    sections = _sections(given, top)
    name = top.read("name", values.name) or "unnamed"
    has_uplink = bool(top.raw("uplink"))
    uplink = mistakes.attempt(read_uplink, given["uplink"], mistakes) if has_uplink else None
    subnets = {}
    for key, options in sections["subnets"].items():
        subnets[key] = mistakes.attempt(read_subnet, key, options, name, uplink, mistakes)
    valid_subnets = {key: subnet for key, subnet in subnets.items() if subnet}
    mistakes.attempt(check_overlaps, uplink, valid_subnets.values())
    rules = _rules(sections["security_groups"], name, subnets, mistakes)
    surroundings = Surroundings(has_uplink, uplink, subnets, rules.keys(), mistakes)
    workloads, balancers = _workloads(sections["workloads"], surroundings)
    for key, options in sections["load_balancers"].items():
        if balancer := mistakes.attempt(read_balancer, key, options, workloads, surroundings):
            balancers.append(balancer)
    document = top.read("document", mapping)
    saved = top.read("addresses", lambda addresses, _place: _saved(addresses, mistakes))
    mistakes.raise_if_any()
    return DesiredNetwork(
        name=name,
        uplink=uplink,
        subnets=valid_subnets,
        workloads={key: readable(workload) for key, workload in workloads.items()},
        balancers=balancers,
        rules=rules,
        document=dict(document or {}),
        saved=saved or {},
        keys=frozenset(given),
        warnings=mistakes.warnings,
    )


def _sections(given: Mapping[str, Any], top: OptionReader) -> dict[str, dict[str, Any]]:
    """Return the entries of each key in `_SECTIONS` by name.

    Stop if one cannot be read, since each reference to it would be another mistake.
    """
    mistakes = top.mistakes
    for key in KEYS:
        if key in given and not top.has(key) and key != "addresses":
            mistakes.add(key, "has no value, as in a file that was cut off", "restore the rest, or write {} for none")
    sections = {key: top.read(key, lambda entries, place: named_entries(entries, place, mistakes)) for key in _SECTIONS}
    if any(key in given and sections[key] is None for key in _SECTIONS):
        mistakes.raise_if_any()
    return {key: entries or {} for key, entries in sections.items()}


def _workloads(
    entries: Mapping[str, Any], surroundings: Surroundings
) -> tuple[dict[str, Optional[Workload]], list[Balancer]]:
    """Return the workloads, with `None` for those that have a mistake, and their forwards."""
    mistakes = surroundings.mistakes
    workloads: dict[str, Optional[Workload]] = dict.fromkeys(entries)
    all_forwards: list[Balancer] = []
    holder_of_port: dict[str, str] = {}
    for name, options in entries.items():
        result = mistakes.attempt(read_workload, name, options, surroundings)
        if result is None:
            continue
        workload, forwards = result
        workloads[name] = workload
        all_forwards += forwards
        holder = holder_of_port.setdefault(workload.port, name)
        if holder != name:
            mistakes.add(
                f"workloads.{name}", f"workloads.{holder} has the port {workload.port} too", "give each its own port"
            )
    return workloads, all_forwards


def _rules(
    groups: Mapping[str, Any], network: str, subnets: Mapping[str, Optional[Subnet]], mistakes: OptionMistakes
) -> dict[str, list[Any]]:
    """Return the rules of each security group, with addresses instead of the names of subnets."""
    names = mistakes.attempt(group_names, groups, f"{network}_sg") or dict.fromkeys(groups, "")
    rules: dict[str, list[Any]] = {group: [] for group in groups}
    for group, given in groups.items():
        for number, written in enumerate(listed(given)):
            rule = _with_subnets(written, subnets, f"security_groups.{group}", mistakes)
            check_rule(rule, names, RulePlace(f"security_groups.{group}[{number}]", separator="."), mistakes)
            rules[group].append(rule)
    if not mistakes.errors:
        for group, checked in rules.items():
            mistakes.warnings += _rules_without_effect(checked, f"security_groups.{group}")
    return rules


def _rules_without_effect(rules: list[Mapping[str, Any]], place: str) -> Iterator[str]:
    """Warn if a group has a rule for some ports twice, once for all addresses, as after a file was copied."""
    unlimited = [rule for rule in rules if "ports" in rule and "from" not in rule and "to" not in rule]
    for number, rule in enumerate(rules):
        for key in rule.keys() & {"from", "to"}:
            if {name: value for name, value in rule.items() if name != key} in unlimited:
                yield (
                    f"{place}[{number}].{key}: has no effect, since the group has the same rule for all addresses; "
                    "remove one of them"
                )


def _with_subnets(rule: Any, subnets: Mapping[str, Optional[Subnet]], place: str, mistakes: OptionMistakes) -> Any:
    if not isinstance(rule, Mapping):
        return rule
    resolved = dict(rule)
    for key in rule.keys() & {"from", "to"}:
        peers = mistakes.attempt(_peers, rule[key], subnets, f"{place}: {key}")
        if peers is None:
            del resolved[key]
        else:
            resolved[key] = peers
    return resolved


def _peers(given: Any, subnets: Mapping[str, Optional[Subnet]], place: str) -> list[Any]:
    peers = []
    for peer in listed(given):
        if isinstance(peer, Mapping) and [*peer] == ["subnet"]:
            subnet = readable(subnets[values.reference(peer["subnet"], subnets, place, "subnets")])
            peers += [cidr.text for cidr in subnet.cidrs.values()]
        else:
            peers.append(peer)
    return peers


def _saved(given: Any, mistakes: OptionMistakes) -> dict[tuple[str, str], list[str]]:
    entry = OptionReader(given, SAVED, "addresses", mistakes)
    saved = {}
    for kind in filter(entry.has, SAVED):
        by_name: Mapping[Any, Any] = {"": entry.raw(kind)}  # the uplink has no name
        if kind != "uplink":
            by_name = mapping(entry.raw(kind), entry.place_of(kind))
        for name, addresses in by_name.items():
            place = f"addresses.{kind}.{name}".rstrip(".")
            saved[kind, str(name)] = mistakes.attempt(_saved_addresses, listed(addresses), kind, place) or []
    return saved


def _saved_addresses(addresses: Collection[Any], kind: str, place: str) -> list[str]:
    """Return the addresses of one entry. Those of a workload begin with its MAC address."""
    texts = [text(address, place) for address in addresses]
    if kind == "workloads":
        values.addresses(texts[1:], place)
        values.mac(texts[0] if texts else None, place)
    else:
        values.addresses(texts, place)
    return texts
