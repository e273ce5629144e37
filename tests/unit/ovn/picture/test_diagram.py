# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The filter diagram: what a picture shows, and that names cannot change its syntax."""

from __future__ import annotations

import json
import re
from typing import Any

import jinja2
import pytest
import yaml
from ansible.errors import AnsibleFilterError
from ansible.utils.display import Display
from ansible_collections.northbound.ovn.plugins.filter.diagram import diagram
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.picture.mermaid import code
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

EXAMPLE = ROOT / "examples/two-tier"
WORST = 'a"b]<script>`x`\\\n--- end }} #35; | 端口\u202e\x1b\0\r'


def _switch(*ports: dict[str, Any], name: str = "web") -> dict[str, Any]:
    return {"logical_switches": [{"name": name, "ports": list(ports)}]}


def test_guide() -> None:
    """The guide shows the picture of an example."""
    environment = jinja2.Environment()
    environment.filters["to_json"] = json.dumps
    (play,) = yaml.safe_load((EXAMPLE / "network.yml").read_text())
    document = yaml.safe_load(environment.from_string((EXAMPLE / "network.yml.j2").read_text()).render(**play["vars"]))
    assert f"```mermaid\n{diagram(document)}```" in (ROOT / "docs/guides/topology-documents.md").read_text()


def test_many_ports() -> None:
    ports = [{"name": f"web-{n}", "addresses": ["unknown"]} for n in range(21)]
    assert '"21 ports"' in diagram(_switch(*ports))
    assert '"web-20"' in diagram(_switch(*ports), ports="names")
    assert '"web-0"' in diagram(_switch(*ports[:20]))
    assert '"20 ports"' in diagram(_switch(*ports[:20]), ports="count")


def test_routers() -> None:
    """Routers that are peers have one line. A router port that the document lacks is shown, too."""
    one = {
        "name": "one",
        "ports": [{"name": "a", "networks": ["10.0.0.1/30"], "peer": "b", "ha_chassis_group": "gateways"}],
    }
    two = {
        "name": "two",
        "nat": [{"type": "snat", "logical_ip": f"10.{n}.0.0/16", "external_ip": "192.0.2.1"} for n in range(9)],
    }
    two["ports"] = [{"name": "b", "networks": ["10.0.0.2/30"], "peer": "a"}]
    port = {"name": "p", "type": "router", "options": {"router-port": "elsewhere"}}
    assert diagram({"logical_routers": [one, two], **_switch(port)}, direction="LR").splitlines() == [
        "flowchart LR",
        '    router0{{"one"}}',
        '    router1{{"two<br>9 NAT rules"}}',
        '    switch2["web"]',
        '    missing3[/"router port elsewhere"/]',
        "    missing3 --- switch2",
        '    router0 ---|"10.0.0.1/30, gateway gateways"| router1',
    ]
    group = {
        "name": "gateways",
        "ha_chassis": [{"chassis_name": "hv1", "priority": 1}, {"chassis_name": "hv2", "priority": 2}],
    }
    assert "gateway hv2 or hv1" in diagram({"logical_routers": [one, two], "ha_chassis_groups": [group]})


def test_unknown_key_beside_switches(monkeypatch: pytest.MonkeyPatch) -> None:
    warnings: list[str] = []
    monkeypatch.setattr(Display(), "warning", warnings.append)
    assert diagram({**_switch(), "backup": {}, "port_groups": []}) == diagram(_switch())
    assert diagram({}) == "flowchart TB\n"
    assert not warnings
    assert diagram({**_switch(), "logical_router": []}) == diagram(_switch())
    assert warnings == [
        "northbound.ovn.diagram: these keys are not tables: logical_router. "
        "The diagram omits them. [input_not_supported]"
    ]


def test_load_balancers_of_a_partial_document() -> None:
    """A reference can be a uuid, a number or a comma-separated string, and its row can be in another document."""
    uuid = "5e3c58ca-2a53-44e7-9b7a-7f8d1a6c7f5e"
    document = {
        "load_balancers": [
            {"uuid": uuid, "name": "twin", "vips": {"10.0.0.1:80": ""}},
            {"name": "twin", "vips": {"10.0.0.2:80": ""}, "routers": ["elsewhere"]},
            {"name": 3, "vips": {"10.0.0.3:80": ""}, "switches": "web,db"},
        ],
        "logical_routers": [{"name": "edge", "load_balancer": [uuid, "theirs"], "load_balancer_group": ["all"]}],
        "logical_switches": [{"name": "web", "load_balancer": [3]}, {"name": "db"}],
    }
    assert re.findall('"(.*)"', diagram(document)) == [
        "edge<br>balances 10.0.0.1:80<br>balances theirs<br>balances group all",
        "web<br>balances 10.0.0.3:80",
        "db<br>balances 10.0.0.3:80",
        "no switch or router in this document<br>balances 10.0.0.2:80",
    ]


def test_labels_of_neutron() -> None:
    ids = {"neutron:network_name": "neutron-5c1f", "neutron:port_name": ""}
    ports = [
        {"name": "7e01", "external_ids": {**ids, "neutron:port_name": "db"}},
        {"name": "9ab2", "external_ids": ids, "type": "localport", "addresses": ["02:00:00:00:00:02 10.0.0.2"]},
    ]
    document = _switch(*ports, name="neutron-5c1f")
    document["logical_switches"][0]["external_ids"] = {"neutron:network_name": "shop"}
    document["logical_routers"] = [{"name": "neutron-77aa", "external_ids": {"neutron:router_name": "edge"}}]
    labels = re.findall('"(.*)"', diagram(document, labels="neutron"))
    assert labels == ["edge", "shop", "db", "9ab2<br>10.0.0.2<br>on every chassis"]
    assert re.findall('"(.*)"', diagram(document))[:3] == ["neutron-77aa", "neutron-5c1f", "7e01"]


@pytest.mark.parametrize("kind", ["mermaid", "dot"])
def test_names_stay_text(kind: str) -> None:
    """Every label is one string, whatever a name contains."""
    lines = diagram(_switch({"name": WORST}, name=WORST), kind).splitlines()
    plain = diagram(_switch({"name": "a"}, name="a"), kind).splitlines()
    label = re.compile(r'"(?:[^"\\]|\\.)*"')
    assert [label.sub("", line) for line in lines] == [label.sub("", line) for line in plain]
    assert "".join(lines).isprintable()


@pytest.mark.parametrize(
    ("given", "says"),
    [
        (([],), "not a valid document"),
        (({"logical_switches": ["web"]},), "not a valid document"),
        (({"name": "shop", "subnets": {"web": {"cidr": "10.1.0.0/24"}}},), "not tables: name, subnets.*check mode"),
        (({"name": "shop", "load_balancers": {"site": {"port": 80}}},), "To draw a network definition"),
        (({"changed": False, "document": _switch()},), "pass its document key"),
        (({"logical_switchs": []},), "not tables: logical_switchs"),
        (({}, "svg"), "format: 'svg' must be one of mermaid, dot"),
    ],
)
def test_refused(given: tuple[Any, ...], says: str) -> None:
    with pytest.raises(AnsibleFilterError, match=says):
        diagram(*given)


ROUTER = {
    "name": "edge",
    "ports": [{"name": "edge-web", "networks": ["10.1.0.1/24"]}, {"name": "edge-db", "networks": ["10.2.0.1/24"]}],
}
TIERS = {
    "logical_routers": [ROUTER],
    "logical_switches": [
        {
            "name": name,
            "ports": [
                {"name": f"{name}-1"},
                {"name": f"{name}-edge", "type": "router", "options": {"router-port": f"edge-{name}"}},
            ],
        }
        for name in ("web", "db")
    ],
}


def _traced(verdict: str, *datapaths: str) -> dict[str, Any]:
    steps = [{"datapath": name, "within": []} for name in datapaths for _table in range(2)]
    answer = {"datapath": "web", "within": ["tcp_reset"]}
    arrived = [{"port": "db-1"}] if verdict == "delivered" else []
    return {"verdict": verdict, "packet": {"inport": "web-1"}, "steps": [*steps, answer], "delivered_to": arrived}


def test_path_of_a_packet() -> None:
    plain = diagram(TIERS).splitlines()
    path = diagram(TIERS, trace=_traced("delivered", "web", "edge", "db")).splitlines()
    assert path[: len(plain)] == plain
    lines = [line for line in plain if "---" in line]
    green = [lines[int(line.split()[1])] for line in path if "linkStyle" in line]
    assert [re.sub(r"\|.*\|| ", "", line) for line in green] == [
        "router0---switch1",
        "switch1---port2",
        "router0---switch3",
        "switch3---port4",
    ]
    assert [line.split()[1] for line in path if " style " in line] == [
        "port2",
        "switch1",
        "router0",
        "switch3",
        "port4",
    ]
    assert "red" not in "".join(path)


@pytest.mark.parametrize("kind", ["mermaid", "dot"])
def test_refused_packet(kind: str) -> None:
    picture = diagram(TIERS, kind, trace=_traced("rejected", "web", "edge")).splitlines()
    assert [line.split()[1 if kind == "mermaid" else 0] for line in picture if "red" in line] == ["router0"]
    assert [line.split()[0][:7] for line in picture if "rejected" in line] == ["router0"]


@pytest.mark.parametrize("kind", ["mermaid", "dot"])
@pytest.mark.parametrize(("row", "shown"), [({"table": "ACL", "name": "no-ssh"}, "ACL no-ssh"), (None, "no route")])
def test_rule_of_a_drop(kind: str, row: dict[str, str] | None, shown: str) -> None:
    """The label does not depend on colors, and is at the place that has decided."""
    trace = {
        **_traced("dropped", "web", "edge", "db"),
        "decided_by": {"datapath": "edge", "row": row},
        "reason": "no route",
    }
    (line,) = [line for line in diagram(TIERS, kind, trace=trace).splitlines() if "dropped" in line]
    assert line.split()[0].startswith("router0")
    assert shown in line


@pytest.mark.parametrize("kind", ["mermaid", "dot"])
def test_refusals(kind: str) -> None:
    checks = [
        {"from": "web-1", "to": to, "protocol": protocol, "destination_port": port, "verdict": verdict}
        for to, protocol, port, verdict in (
            ("db-1", "tcp", 22, "dropped"),
            ("db-1", "icmp", None, "rejected"),
            ("db-1", "tcp", 5432, "delivered"),
            ("10.9.0.1", "tcp", 1, "dropped"),
        )
    ]
    added = set(diagram(TIERS, kind, reachability={"checks": checks}).splitlines()) - set(
        diagram(TIERS, kind).splitlines()
    )
    assert [line for line in added if "refused: tcp/22, icmp" in line and "port2" in line and "port4" in line]
    assert not [line for line in added if "5432" in line]


def test_results_of_other_modules() -> None:
    with pytest.raises(AnsibleFilterError, match=r"trace: must be the result of the northbound\.ovn\.trace module"):
        diagram(TIERS, trace={"changed": False})


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("@all", "`@all`"),
        ("www.example.org|x", r"`www.example.org\|x`"),
        ("a`b``c", "```a`b``c```"),
        ("`", "`` ` ``"),
        ("a\n\n/approve\x1b", "`a /approve\ufffd`"),
        ("", ""),
    ],
)
def test_code(text: str, shown: str) -> None:
    """In a comment, a name is neither a link nor a mention nor HTML."""
    assert code(text) == shown
