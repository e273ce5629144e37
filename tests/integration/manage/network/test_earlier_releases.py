# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that earlier releases have stored keep their names, addresses and open connections.

Each file has some definitions, with the `document` and `addresses` results of the commit in its name.
"""

from __future__ import annotations

import json
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.programs import ROOT, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module, warning_texts
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import Lab
from ansible_collections.northbound.ovn.tests.support.traffic.guests import Guest, System


def boot(lab: Lab, name: str, addresses: dict[str, Any], command: str) -> Guest:
    mac, address, *_ipv6 = addresses["workloads"][name]
    configure = f"ip address add {address}/24 dev eth0; ip link set eth0 up"
    route = f"ip route add default via {address.rpartition('.')[0]}.1"
    return lab.boot(name, System(f"{configure}; {route}; {command}", {}), mac)


def named_rows(lab: Lab) -> set[tuple[str, str]]:
    names = set()
    for table in ("Logical_Switch", "Logical_Switch_Port", "Logical_Router_Port", "Load_Balancer", "Port_Group"):
        names.update((row["name"], row["_uuid"][1]) for row in lab.site.nb.rows(table))
    return names


def port(definition: dict[str, Any]) -> None:
    """Follow the porting notes."""
    for subnet in definition["subnets"].values():
        subnet.setdefault("groups", [])
    for rule in definition.get("security_groups", {}).get("web", ()):
        if "except" in rule:
            rule["except"] = [rule["except"], "fd00:9::/64"]


@pytest.mark.slow
@pytest.mark.parametrize("commit", ["84bb8c02", "98548c96", "94691045"])
def test_applying_the_same_definition(directory: Path, commit: str) -> None:
    networks = json.loads((ROOT / f"tests/support/stored_networks/networks-{commit}.json").read_text())
    addresses = networks[0]["addresses"]
    targets = [addresses["workloads"]["db-1"][1], addresses["load_balancers"]["sql"][0]]
    with ExitStack() as stack:
        lab = Lab(directory, list(suites())[-1], stack)
        for network in networks:
            task = {"owner": network["definition"]["name"], "document": network["document"], "exact": True}
            run_module("topology", {**task, "remotes": lab.site.nb.remotes, "only_own": False}, warnings=True)
        server = boot(lab, "db-1", addresses, "busybox nc -ll -p 7000 -e cat")
        server.until(lambda: ":7000" in server.run("busybox", "netstat", "-ltn"), "listens")
        connect = "".join(f"tail -f /run/sent | busybox nc {target} 7000 >>/run/echoed & " for target in targets)
        client = boot(lab, "web-1", addresses, f"touch /run/sent; {connect} wait")

        def echo(word: str) -> None:
            client.run("sh", "-c", f"echo {word} >>/run/sent")
            client.until(lambda: client.run("cat", "/run/echoed", check=False).count(word) == len(targets), word)

        echo("before")
        names = named_rows(lab)
        for network in networks:
            port(network["definition"])
            result = lab.apply(network["definition"])
            # Without hashes, the generated rules that this release replaces are announced.
            warnings = warning_texts(result, without=("network_loss", "backup_written"))
            assert (result["addresses"], warnings) == (network["addresses"], [])
        echo("after")
        # A copy replaces a load balancer that gets a source for hairpins.
        copies = {row["name"] for row in lab.site.nb.rows("Load_Balancer") if "hairpin_snat_ip" in str(row["options"])}
        assert {name for name, _uuid in named_rows(lab) ^ names} <= copies
        assert not any(lab.apply(network["definition"])["changed"] for network in networks)
