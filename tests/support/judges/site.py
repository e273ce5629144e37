# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site without chassis: the databases and ovn-northd, and in the Southbound the rows that the chassis would write."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from ansible_collections.northbound.ovn.tests.support.generators.topologies import NEIGHBORS, UPSTREAM, ZONE
from ansible_collections.northbound.ovn.tests.support.ovn import Site
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting

Row = dict[str, Any]
# ovn-northd only uses the actions that all chassis support.
_FEATURES = """port-up-notif ct-no-masked-label ovn-ct-lb-related mac-binding-timestamp fdb-timestamp
ls-dpg-column ct-commit-nat-v2 ct-commit-to-zone ct-next-zone ct-label-flush ct-state-save ovn-sample-with-registers"""


def _homes(document: Row) -> dict[str, str]:
    """Return the chassis of each port that is bound to one."""
    ports = [port for switch in document["logical_switches"] for port in switch["ports"]]
    parents = {
        port["name"]: port.get("parent_name") or port.get("options", {}).get("virtual-parents") for port in ports
    }
    homes = {
        port["name"]: port.get("options", {}).get("requested-chassis", "hv1")
        for port in ports
        if port.get("type", "remote") == "remote"
    }
    homes |= {name: homes[parent] for name, parent in parents.items() if parent}
    peers = {port["options"]["router-port"]: port["name"] for port in ports if port.get("type") == "router"}
    for router in document["logical_routers"]:
        for port in router["ports"]:
            if chassis := router.get("options", {}).get("chassis"):
                homes |= dict.fromkeys((port["name"], peers[port["name"]]), chassis)
            elif "gateway_chassis" in port:
                homes[f"cr-{port['name']}"] = max(port["gateway_chassis"], key=lambda row: row["priority"])[
                    "chassis_name"
                ]
    return homes


def _update(table: str, row: Row, *where: Any) -> Row:
    return {"op": "update", "table": table, "where": list(where), "row": row}


def register_chassis(site: Site, name: str, number: int, networks: Sequence[str]) -> None:
    config = dict.fromkeys(_FEATURES.split(), "true")
    config |= (
        {"is-remote": "true"}
        if name == ZONE
        else {"ovn-bridge-mappings": ",".join(f"{network}:br-{network}" for network in networks)}
    )
    chassis = {
        "name": name,
        "hostname": name,
        "encaps": ["named-uuid", "encap"],
        "other_config": ["map", [*config.items()]],
    }
    encap = {"type": "geneve", "ip": f"127.0.0.{number}", "chassis_name": name}
    site.sb.transact(
        {"op": "insert", "table": "Encap", "uuid-name": "encap", "row": encap},
        {"op": "insert", "table": "Chassis", "row": chassis},
    )


@contextmanager
def running_site(
    directory: Path, release: str, document: Row, learned: Sequence[tuple[str, str, str]] = ()
) -> Iterator[Site]:
    """Run a site whose ports are bound and whose backends are healthy.

    :param learned: routes of BGP: a router port, a prefix and a next hop.
    """
    with TemporaryDirectory(dir=directory) as own:
        site = Site(Path(own), release)
        try:
            homes, ports = (
                _homes(document),
                [port for switch in document["logical_switches"] for port in switch["ports"]],
            )
            networks = sorted({port["options"]["network_name"] for port in ports if port.get("type") == "localnet"})
            for number, name in enumerate(sorted({*homes.values()}), 1):
                register_chassis(site, name, number, networks)
            run_accepting("topology", {"remotes": site.nb.remotes, "document": document})
            site.settle()
            parents = {
                port["name"]: port["options"]["virtual-parents"] for port in ports if port.get("type") == "virtual"
            }
            changes = [
                _update("Port_Binding", {"chassis": site.uuid(name), "up": True}, ["logical_port", "==", port])
                for port, name in homes.items()
            ]
            changes += [
                _update("Port_Binding", {"virtual_parent": parent}, ["logical_port", "==", port])
                for port, parent in parents.items()
            ]
            for port, prefix, hop in learned:
                binding = site.sb.row("Port_Binding", ["logical_port", "==", port])
                row = {
                    "datapath": binding["datapath"],
                    "logical_port": binding["_uuid"],
                    "ip_prefix": prefix,
                    "nexthop": hop,
                }
                changes.append({"op": "insert", "table": "Learned_Route", "row": row})
            site.sb.transact(*changes, *_monitors(site, document), *_neighbors(site, document))
            site.settle()
            yield site
        finally:
            site.stop()


def _neighbors(site: Site, document: Row) -> Iterator[Row]:
    """Return the MAC addresses that routers learn from the hosts of physical networks, and from the parents of virtual
    ports.
    """
    known = {switch: dict.fromkeys(addresses, UPSTREAM) for switch, addresses in NEIGHBORS.items()}
    for row in document["logical_switches"]:
        macs = {port["name"]: port["addresses"][0].split()[0] for port in row["ports"] if "type" not in port}
        for options in (port["options"] for port in row["ports"] if port.get("type") == "virtual"):
            known.setdefault(row["name"], {})[options["virtual-ip"]] = macs[options["virtual-parents"]]
    for binding in site.sb.rows("Port_Binding"):
        router, _dash, switch = binding["logical_port"].partition("-")
        if router not in ("r", "g"):
            continue
        for address, mac in known.get(switch, {}).items():
            row = {"logical_port": binding["logical_port"], "datapath": binding["datapath"], "ip": address, "mac": mac}
            yield {"op": "insert", "table": "MAC_Binding", "row": row}


def _monitors(site: Site, document: Row) -> Iterator[Row]:
    """Return the results of the health checks: a backend is healthy if its port is enabled and has its address."""
    ports = {port["name"]: port for switch in document["logical_switches"] for port in switch["ports"]}
    for row in site.sb.rows("Service_Monitor"):
        port = ports[row["logical_port"]]
        is_healthy = port.get("enabled", True) and row["ip"] in port["addresses"][0].split()
        yield _update(
            "Service_Monitor", {"status": "online" if is_healthy else "offline"}, ["_uuid", "==", row["_uuid"]]
        )
