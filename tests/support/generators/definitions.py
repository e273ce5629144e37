# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Valid network definitions in which most keys are either omitted or have a random value."""

from __future__ import annotations

import random
from typing import Any

Options = dict[str, Any]
WORKLOADS = {"web-1": "front", "web-2": "front", "db.1": "back-end", "9": "island", "printer": "wire"}
GROUPS = ("web", "my-db")


def _some(chance: random.Random, **choices: list[Any]) -> Options:
    return {key.removesuffix("_"): chance.choice(values) for key, values in choices.items() if chance.random() < 0.5}


def _subnet(chance: random.Random, number: int, **fixed: Any) -> Options:
    dhcp = _some(chance, lease_time=[600], next_server=["10.0.0.5"], bootfile_name=["pxe"])
    cidrs = [f"10.{number}.0.0/24", f"fd00:{number}::/64"][: chance.randint(1, 2)]
    if "physical" in fixed:
        fixed["addresses"] = list(cidrs)
    return {
        "cidr": cidrs,
        **_some(chance, dns=[["10.0.0.53"]], domain=["example.com"], mtu=[1300], dhcp=[False, dhcp]),
        **_some(chance, link_local=["any", "eui64"], groups=[["web"]]),
        **fixed,
    }


def _workload(chance: random.Random, number: int, subnet: str) -> Options:
    options = _some(
        chance,
        groups=[["web"], list(GROUPS)],
        mac=[f"02:00:00:00:00:0{number}"],
        port=[f"port{number}"],
        chassis=[["hv1"], ["hv2", "hv1"]],
        port_security=[False, ["10.1.0.200"]],
        on_demand=[True],
        names=[["www"], ["a.example.org", "b"]],
    )
    if subnet in ("front", "back-end"):
        forward = {f"{2000 + number}/udp": 53}
        options.update(_some(chance, floating_ip=["auto"], forward=[forward], routes=[[f"172.16.{number}.0/24"]]))
    return {"subnet": subnet, "groups": [], **options}


def _rule(chance: random.Random, port: int) -> Options:
    direction, end = chance.choice([("ingress", "from_"), ("egress", "to")])
    services = [
        {"protocol": "tcp", "ports": [port]},
        {"protocol": "udp", "ports": [port, "8000-8010"]},
        {"protocol": "icmp", "type": port},
        {"protocol": str(port)},
    ]
    rule = {
        "direction": direction,
        **chance.choice(services),
        **_some(
            chance, **{end: [["10.0.0.0/8"], ["internet"], [{"workload": "web-1"}], [{"group": "web"}, "10.7.0.1"]]}
        ),
        **_some(chance, action=["drop", "reject"], except_=[["10.9.0.0/16"], [{"subnet": "wire"}]]),
        **_some(chance, log=[True], comment=["why"], name=["mine"]),
    }
    closed = rule.get(end.removesuffix("_")) if "action" in rule else rule.get("except")
    if "10." in str(closed):  # the rule would leave IPv6 open
        rule["family"] = "ipv4"
    return rule


def random_definition(chance: random.Random) -> Options:
    behind_router = {"outside": ["nat", "routed", "none"]}
    return {
        "name": chance.choice(["shop", "my-shop", "1shop", "Shop.eu"]),
        **_some(
            chance,
            port_prefix=["x-"],
            unmatched=[{"action": "reject"}, {"log": True, "rate": 5}, {"action": "allow", "log": True}],
        ),
        "uplink": {
            "network": "public",
            "gateway": ["192.0.2.254/24", "2001:db8::1/64"],
            "addresses": ["192.0.2.10-192.0.2.99", "2001:db8::10-2001:db8::99"],
            **_some(chance, vlan=[7], dns=[["192.0.2.53"]], chassis=[["gw2", "gw1"]], mtu=[1280]),
        },
        "subnets": {
            "front": _subnet(chance, 1, **_some(chance, gateway=["10.1.0.254"], **behind_router)),
            "back-end": _subnet(chance, 2, **_some(chance, **behind_router)),
            "island": _subnet(chance, 3, isolated=True),
            "wire": _subnet(chance, 4, physical="public", vlan=40),
        },
        "workloads": {
            name: _workload(chance, number, subnet) for number, (name, subnet) in enumerate(WORKLOADS.items())
        },
        "load_balancers": {
            "site": {
                "port": [80, 443],
                "to": {"workloads": ["web-1", "web-2"], **_some(chance, port=[[8080]])},
                **_some(chance, protocol=["udp"], subnet=["front"], health_check=[False], names=[["portal"]]),
            }
        },
        "security_groups": {
            group: [_rule(chance, port) for port in range(200, 200 + chance.randint(0, 4))] for group in GROUPS
        },
        "peers": _some(
            chance, crm=[{"cidr": ["10.20.0.0/16"], **_some(chance, subnets=[["front"]], load_balancers=[["sql"]])}]
        ),
    }
