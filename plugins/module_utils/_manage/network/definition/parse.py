# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and check the options of a network, without a database. Pure.

A key takes four steps on its way to the database:

1. `keys` declares it.
2. An `OptionReader` reads it: here at the top level, in `subnets` also for the uplink, in `workloads` for
   workloads and load balancers, and in `rules` and `peers`.
3. Its value is a field of a class in `model`.
4. `compile` turns this field into columns of rows.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from functools import partial
from typing import Any, Optional

from ...._ovn.name_ranges import has_range
from ...._ovn.network.records import UnmatchedRecord
from ...._ovn.values import InvalidPolicy, listed, mapping, text
from . import values
from .exposure import check_exposure
from .keys import NetworkKeys, SavedKeys
from .model import Balancer, DesiredNetwork, Link, Subnet, Uplink, Workload
from .peers import check_destinations, read_peer
from .raw_rows import raw_keys_without_value
from .reader import NamedEntry, OptionMistakes, OptionReader, is_blank, named_entries
from .rules import RuleNames, read_rules, read_unmatched
from .subnets import check_overlaps, check_physical_ranges, read_subnet, read_uplink
from .workloads import ParseContext, one_of_range, read_balancer, read_workload

_SECTIONS = ("subnets", "security_groups", "workloads", "load_balancers", "peers")  # the keys with entries by name
KEYS = tuple(NetworkKeys.by_name)


def is_network(document: Any) -> bool:
    """Return whether a document is a network definition. No table is called `name`."""
    return isinstance(document, Mapping) and "name" in document


def read_network(given: Mapping[str, Any], gateways: Optional[Mapping[str, list[int]]] = None) -> DesiredNetwork:
    """Return the network that the keys in `KEYS` describe.

    :param gateways: by subnet, the addresses that replace its default gateways.
    :raises InvalidValue: lists the keys that are wrong.
    """
    try:
        return _network(given, gateways or {})
    except InvalidPolicy as e:
        raise e.for_task() from None


def _network(given: Mapping[str, Any], gateways: Mapping[str, list[int]]) -> DesiredNetwork:
    mistakes = OptionMistakes()
    top = OptionReader(_without_harmless_blanks(given), NetworkKeys, "", mistakes)
    sections = _sections(top)
    name = top.get(NetworkKeys.name) or "unnamed"
    groups = _groups(sections["security_groups"], mistakes)
    document = top.get(NetworkKeys.document) or {}
    for place in raw_keys_without_value(document, "document"):
        mistakes.add(place, "has no value", "set one, or remove the key")

    has_uplink = bool(top.raw("uplink"))
    uplink = mistakes.attempt(read_uplink, given["uplink"], mistakes) if has_uplink else None
    subnets = {}
    for key, entry in sections["subnets"].items():
        subnets[key] = mistakes.attempt(
            read_subnet, key, entry.options, name, uplink, groups, gateways.get(key, []), mistakes
        )
    valid_subnets = {key: subnet for key, subnet in subnets.items() if subnet}
    links = _links(uplink, valid_subnets.values())
    mistakes.attempt(check_overlaps, links)

    known = RuleNames(groups, subnets, sections["workloads"], sections["peers"], document)
    rules = read_rules(groups, name, known, mistakes)
    unmatched = top.read(NetworkKeys.unmatched, partial(read_unmatched, mistakes))

    port_prefix = top.get(NetworkKeys.port_prefix) or ""
    surroundings = ParseContext(has_uplink, uplink, subnets, groups, port_prefix, mistakes)
    workloads, balancers = _workloads(sections["workloads"], surroundings)
    for key, entry in sections["load_balancers"].items():
        if balancer := mistakes.attempt(read_balancer, key, entry.options, workloads, surroundings):
            balancers.append(balancer)
    valid_workloads = [workload for workload in workloads.values() if workload]
    _check_dns_names(valid_workloads, balancers, mistakes)
    check_physical_ranges(valid_workloads, mistakes)

    peers = {}
    for key, entry in sections["peers"].items():
        if peer := mistakes.attempt(read_peer, key, entry.options, name, subnets, mistakes):
            peers[key] = peer
    mistakes.attempt(check_destinations, links, valid_workloads, peers.values())

    saved = top.read(NetworkKeys.addresses, lambda addresses, _place: _saved(addresses, mistakes))
    network = DesiredNetwork(
        name=name,
        uplink=uplink,
        subnets=valid_subnets,
        workloads={workload.name: workload for workload in valid_workloads},
        balancers=balancers,
        rules=rules,
        unmatched=unmatched or UnmatchedRecord(),
        peers=peers,
        document=dict(document),
        saved=saved or {},
        options=given,
        warnings=list(dict.fromkeys(mistakes.warnings)),
    )
    mistakes.attempt(check_exposure, network)
    mistakes.raise_if_any()
    return network


def _without_harmless_blanks(given: Mapping[str, Any]) -> dict[str, Any]:
    """Omit an empty prefix, and the saved addresses that do not exist before the first run."""
    harmless = (("port_prefix", ""), ("addresses", None))
    return {key: value for key, value in given.items() if (key, value) not in harmless}


def _groups(entries: Mapping[str, NamedEntry], mistakes: OptionMistakes) -> dict[str, Any]:
    """Return the rules of each security group, as they are written."""
    groups = {}
    for group, entry in entries.items():
        groups[group] = entry.options
        if is_blank(entry.options):
            groups[group] = []
            mistakes.add(f"security_groups.{group}", "has no value", "list its rules, or write [] for none")
    return groups


def _sections(top: OptionReader) -> dict[str, dict[str, NamedEntry]]:
    """Return the entries of each key in `_SECTIONS` by name.

    Stop if one cannot be read, since each reference to it would be another mistake.
    """
    mistakes = top.mistakes
    sections = {key: top.read(NetworkKeys.by_name[key], partial(named_entries, mistakes=mistakes)) for key in _SECTIONS}
    has_unreadable_section = any(top.has(key) and sections[key] is None for key in _SECTIONS)
    if has_unreadable_section or top.blank_keys.intersection(("uplink", *_SECTIONS)):
        mistakes.raise_if_any()
    return {key: entries or {} for key, entries in sections.items()}


def _links(uplink: Optional[Uplink], subnets: Iterable[Subnet]) -> list[Link]:
    """Return the uplink and the subnets whose addresses the router must tell apart."""
    links: list[Link] = [uplink] if uplink else []
    return links + [subnet for subnet in subnets if not subnet.isolated]


def _workloads(
    entries: Mapping[str, NamedEntry], surroundings: ParseContext
) -> tuple[dict[str, Optional[Workload]], list[Balancer]]:
    """Return the workloads, with `None` for those that have a mistake, and their forwards."""
    mistakes = surroundings.mistakes
    as_written: dict[str, Workload] = {}
    all_forwards: list[Balancer] = []
    for written, options in {entry.written: entry.options for entry in entries.values()}.items():
        result = mistakes.attempt(read_workload, written, options, surroundings)
        if result:
            as_written[written], forwards = result
            all_forwards += forwards
    workloads: dict[str, Optional[Workload]] = dict.fromkeys(entries)
    holder_of_port: dict[str, str] = {}
    for name, entry in entries.items():
        workload = as_written.get(entry.written)
        if workload is None:
            continue
        if has_range(entry.written):
            workload = one_of_range(name, workload, surroundings)
        workloads[name] = workload
        holder = holder_of_port.setdefault(workload.port, name)
        if holder != name:
            mistakes.add(workload.key, f"workloads.{holder} has the port {workload.port} too", "give each its own port")
    return workloads, all_forwards


def _check_dns_names(workloads: Iterable[Workload], balancers: Iterable[Balancer], mistakes: OptionMistakes) -> None:
    """Refuse a further name that is the first one of another workload or load balancer."""
    hosts: list[Workload | Balancer] = [
        *workloads,
        *(balancer for balancer in balancers if not balancer.is_forward),
    ]
    key_of_name = {host.name.lower(): host.key for host in hosts}
    for host in hosts:
        for name in host.names:
            if name in key_of_name and name != host.name.lower():
                mistakes.add(f"{host.key}.names", f"{name} is the name of {key_of_name[name]}", "use another one")


def _saved(given: Any, mistakes: OptionMistakes) -> dict[tuple[str, str], list[str]]:
    entry = OptionReader(given, SavedKeys, "addresses", mistakes)
    saved = {}
    for kind in filter(entry.has, SavedKeys.by_name):
        by_name: Mapping[Any, Any] = {"": entry.raw(kind)}  # the uplink has no name
        if kind != "uplink":
            by_name = mapping(entry.raw(kind), entry.place_of(kind))
        for name, addresses in by_name.items():
            place = f"addresses.{kind}.{name}".rstrip(".")
            if is_blank(addresses):
                mistakes.add(place, "has no value", "list the addresses, or remove the entry")
                continue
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
