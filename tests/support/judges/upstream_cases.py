# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the networks that are rebuilt from OVN's own tests, and compare `reachability` with what these tests assert.

A file of tests/integration/verify/ovn_tests is a list of networks. Each has its `source`, the file and the title of a
test of OVN 26.03, and these keys:

- `switches`: ports and other columns, by switch. A port is `localnet NETWORK [VLAN]`, or its IP addresses with
  `unknown`, `secured` (port security) and its chassis, by default hv1. For more columns, write a map with these words
  as `host`. `<port>` is the MAC address of a port.
- `routers`: ports and other columns, by router. A port has the name of its switch or peer router, its networks, and
  optionally its gateway chassis.
- `port_groups`, `address_sets` and `load_balancers` by name, other `rows` of a document, `default_acl_drop`, and the
  first release as `since`.
- `states`: changes to the network, each with its own expectations.
- `allow` and `deny`, as in the module. `arrives` is for packets whose reply the source does not test, and `misses` for
  those that leave OVN and do not reach their destination. Each is `SENDERS to DESTINATIONS PROTOCOL[/PORT]...
  [KEY=VALUE]...`. Keys are options of an expectation, or results: `at` is `delivered_to`, `by` a part of the stage in
  `decided_by`, and `verdict`.

Many networks share one copy. Each gets its number in its names, and in place of the 0 in `10.0.` and `fd00:0:`.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module

Row = dict[str, Any]
FILES = sorted((ROOT / "tests/integration/verify/ovn_tests").glob("*.yml"))
# Rows of these tables are lists of these columns, and optionally a map of others.
_LISTS = {
    "acls": ("direction", "priority", "action", "match"),
    "policies": ("priority", "action", "match"),
    "static_routes": ("ip_prefix", "nexthop"),
    "nat": ("type", "external_ip", "logical_ip"),
}
_COLUMNS = (*_LISTS, "load_balancer", "options", "enabled")
# whether allow and deny pass
_PASSES = {"allow": (True, False), "deny": (False, True), "arrives": (None, False), "misses": (False, None)}
_RESULTS = ("at", "by", "verdict")


@dataclass
class Fact:
    """What a test of OVN asserts about some packets."""

    title: str
    kind: str
    expectation: Row
    results: dict[str, str]

    def faults(self, allowed: Row, denied: Row) -> Iterator[str]:
        """Return how the checks of one packet with `allow` and with `deny` differ from the fact."""
        for check, passes in zip((allowed, denied), _PASSES[self.kind]):
            if passes is not None and check["passed"] != passes:
                yield f"{check['expect']} {'fails' if passes else 'passes'}"
        if self.kind == "misses":
            yield from ["the packet arrives"] * (denied["to"] in denied["delivered_to"])
            return
        check = allowed if self.kind == "allow" else denied
        stage = (check["decided_by"] or {}).get("stage") or ""
        if check.get("answered_by") != "packets":
            yield f"answered by {check.get('answered_by')}"
        if self.kind == "deny" and not (stage and self.results.get("by", "") in stage):
            yield f"the cause is {stage or 'missing'}"
        if self.results.get("verdict", "delivered" if self.kind == "arrives" else check["verdict"]) != check["verdict"]:
            yield f"the verdict is {check['verdict']}"
        if "at" in self.results and sorted(check["delivered_to"]) != sorted(self.results["at"].split(",")):
            yield f"delivered to {check['delivered_to']}"


def networks(path: Path, release: str) -> list[Row]:
    """Return each state of each network of a file that a release supports, with distinct names and addresses."""
    states = [
        _merged(network, state) for network in yaml.safe_load(path.read_text()) for state in network.pop("states", [{}])
    ]
    return [_numbered(state, number) for number, state in enumerate(states, 1) if state.get("since", "") <= release]


def _merged(old: Any, new: Any) -> Any:
    return (
        {**old, **{key: _merged(old.get(key), value) for key, value in new.items()}}
        if isinstance(old, dict) and isinstance(new, dict)
        else new
    )


def _numbered(network: Row, number: int) -> Row:
    ports = {
        name: port for switch in network["switches"].values() for name, port in switch.items() if name not in _COLUMNS
    }
    names = [
        *ports,
        *(
            name
            for kind in ("switches", "routers", "port_groups", "address_sets", "load_balancers")
            for name in network.get(kind, ())
        ),
    ]
    names += [port.split()[1] for port in ports.values() if str(port).startswith("localnet")]
    macs = {name: f"02:00:00:{number:02x}:00:{index:02x}" for index, name in enumerate(ports, 1)}
    text = re.sub(r"<(\w+)>", lambda found: macs[found[1]], json.dumps({**network, "source": None, "macs": macs}))
    text = re.sub(rf"\b({'|'.join(names)})(?=\b|_ip[46])", rf"n{number}_\1", text)
    text = re.sub(r"(?<![\d.])10\.0\.", f"10.{number}.", text).replace("fd00:0:", f"fd00:{number}:")
    return {**json.loads(text), "source": network["source"], "number": number}


def _columns(row: Row) -> Row:
    """Return the columns of a row, with its lists written out."""

    def child(names: Sequence[str], values: list[Any]) -> Row:
        return {**dict(zip(names, values)), **dict(*values[len(names) :])}

    return {
        key: [child(_LISTS[key], values) for values in value] if key in _LISTS else value
        for key, value in row.items()
        if key in _COLUMNS
    }


def _words(port: str | Row) -> tuple[list[str], list[str], Row]:
    """Return the words of a port, the addresses among them, and its other columns."""
    columns = dict(port) if isinstance(port, dict) else {"host": port}
    words = columns.pop("host", "").split()
    return words, [word for word in words if "." in word or ":" in word], columns


def _switch_port(name: str, port: str | Row, mac: str) -> Row:
    words, ips, columns = _words(port)
    row: Row = {"name": name}
    if "localnet" in words:
        row.update(type="localnet", addresses=["unknown"], options={"network_name": words[1]})
        row.update(zip(["tag_request"], map(int, words[2:])))
    if ips:
        row["addresses"] = [" ".join([mac, *ips]), *["unknown"] * ("unknown" in words)]
    if "secured" in words:
        row["port_security"] = row["addresses"]
    if not {"type", "parent_name"}.intersection({**row, **columns}):
        row["options"] = {"requested-chassis": next((word for word in words if word.startswith("hv")), "hv1")}
    return {**row, **columns}


def document(network: Row) -> Row:
    """Return a network as a document."""
    switches = {
        name: {
            "name": name,
            **_columns(row),
            "ports": [
                _switch_port(key, port, network["macs"][key]) for key, port in row.items() if key not in _COLUMNS
            ],
        }
        for name, row in network["switches"].items()
    }
    routers = []
    for index, (router, row) in enumerate(network.get("routers", {}).items(), 1):
        ports: list[Row] = []
        for other in (key for key in row if key not in _COLUMNS):
            words, ips, columns = _words(row[other])
            name, mac = f"{router}-{other}", f"02:00:00:{network['number']:02x}:{index:02x}:{len(ports):02x}"
            gateways = [{"chassis_name": word, "priority": 1} for word in words if word not in ips]
            ports.append({"name": name, "mac": mac, "networks": ips, "gateway_chassis": gateways, **columns})
            if other in switches:
                switches[other]["ports"].append(
                    {
                        "name": f"{other}-{router}",
                        "type": "router",
                        "addresses": ["router"],
                        "options": {"router-port": name},
                    }
                )
            else:
                ports[-1]["peer"] = f"{other}-{router}"
        routers.append({"name": router, "ports": ports, **_columns(row)})
    return {
        "logical_switches": [*switches.values()],
        "logical_routers": routers,
        "port_groups": [{"name": name, **row, **_columns(row)} for name, row in network.get("port_groups", {}).items()],
        "address_sets": [
            {"name": name, "addresses": addresses} for name, addresses in network.get("address_sets", {}).items()
        ],
        "load_balancers": [{"name": name, **row} for name, row in network.get("load_balancers", {}).items()],
        **network.get("rows", {}),
    }


def facts(network: Row) -> Iterator[Fact]:
    """Return the facts of a network, one for each destination and protocol."""
    for kind in _PASSES:
        for line in network.get(kind, ()):
            senders, _to, destinations, *words = line.split()
            options = dict(word.split("=") for word in words if "=" in word)
            results = {key: options.pop(key) for key in _RESULTS if key in options}
            for to in destinations.split(","):
                ends = {
                    "from": {"ports": senders.split(",")},
                    "to": {"ports" if to in network["macs"] else "addresses": [to]},
                }
                for protocol, *port in (word.split("/") for word in words if "=" not in word):
                    yield Fact(
                        f"{network['source']}: {kind} {line}",
                        kind,
                        {**ends, "protocol": protocol, "destination_ports": port, **options},
                        results,
                    )


def differences(some: Sequence[Row], directory: Path) -> list[str]:
    """Test the facts of networks and their opposites in one copy, and return the differences."""
    joined: Row = {
        "nb_global": {"options": {"default_acl_drop": any(network.get("default_acl_drop") for network in some)}}
    }
    for network in some:
        for kind, rows in document(network).items():
            joined.setdefault(kind, []).extend(rows)
    path = directory / "network.json"
    path.write_text(json.dumps(joined))
    known = [fact for network in some for fact in facts(network)]
    expectations = [{**fact.expectation, "expect": expect} for fact in known for expect in ("allow", "deny")]
    result = run_module(
        "reachability",
        {"src": str(path), "answer_by": "packets", "expectations": expectations},
        fails=UNMET,
        warnings=True,
    )
    assert "checks" in result, result["msg"]
    found = []
    for number, fact in enumerate(known):
        allowed, denied = (
            [check for check in result["checks"] if check["expectation"] == 2 * number + offset] for offset in (0, 1)
        )
        assert len(allowed) == len(denied) > 0, fact.title
        for pair in zip(allowed, denied):
            if faults := ", ".join(fact.faults(*pair)):
                found.append(
                    f"{fact.title}\n    {pair[0]['title']}: {faults}\n    {pair[fact.kind != 'allow']['summary']}"
                )
    return found
