# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module dhcp_relay on a real server, compared with ovn-nbctl."""

from __future__ import annotations

from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step

MODULE = "dhcp_relay"
OLD = "7.0.0"  # the schema of OVN 23.03


def _has_table(bench: Bench) -> bool:
    """Return whether the server has the table. If not, check that the module names the required release."""
    if bench.db.schema["version"] != OLD:
        return True
    words = f"DHCP_Relay needs OVN 24.09 or newer (schema 7.6.0); this server has {OLD}"
    for state in ("present", "absent"):
        bench.refused(MODULE, {"name": "campus", "state": state}, words, code="schema_mismatch")
    return False


def test_relay_lifecycle(bench: Bench) -> None:
    if not _has_table(bench):
        return
    who = {"name": "campus"}
    bench.run(
        MODULE,
        [
            Step(
                {**who, "servers": "192.0.2.53"},
                "create DHCP_Relay name=campus servers=192.0.2.53",
                row={**who, "servers": "192.0.2.53", "options": {}, "external_ids": {}},
            ),
            Step({**who, "servers": "192.0.2.54"}, "set DHCP_Relay {DHCP_Relay} servers=192.0.2.54"),
            Step(
                {**who, "options": {"a": 1}, "external_ids": {"owner": "shop"}},
                "set DHCP_Relay {DHCP_Relay} options:a=1 external_ids:owner=shop",
            ),
            Step(
                {**who, "options": {}, "external_ids": {"owner": None}},
                "clear DHCP_Relay {DHCP_Relay} options external_ids",
            ),
            Step({**who, "state": "absent"}, "destroy DHCP_Relay {DHCP_Relay}"),
            Step({**who, "state": "absent"}, changed=False),
        ],
    )


def test_in_use(bench: Bench) -> None:
    if not _has_table(bench):
        return
    port = {"router": "edge", "name": "edge-web", "mac": "02:00:00:00:01:01", "networks": ["10.1.0.1/24"]}
    bench.both("lr-add edge")
    bench.run(MODULE, [Step({"name": "campus", "servers": "192.0.2.53"})])
    bench.run("logical_router_port", [Step({**port, "dhcp_relay": "campus"}, row={"dhcp_relay": "campus"})])
    bench.refused(
        MODULE,
        {"name": "campus", "state": "absent"},
        "DHCP_Relay 'campus'",
        "dhcp_relay of Logical_Router_Port 'edge-web'",
        code="referential_violation",
    )
    bench.run("logical_router_port", [Step({"name": "edge-web", "dhcp_relay": ""}, row={"dhcp_relay": None})])
    bench.run(MODULE, [Step({"name": "campus", "state": "absent"})])


def test_duplicate_name(bench: Bench) -> None:
    if not _has_table(bench):
        return
    uuids = [bench.db.insert("DHCP_Relay", {"name": "campus"}) for dummy in range(2)]
    bench.refused(MODULE, {"name": "campus", "servers": "192.0.2.53"}, *uuids, "uuid", code="ambiguous")
    bench.run(
        MODULE,
        [
            Step({"uuid": uuids[0], "name": "branch"}, row={"name": "branch"}),
            Step({"name": "campus", "servers": "192.0.2.53"}),
        ],
    )


def test_wrong_input(bench: Bench) -> None:
    for servers in ("", "2001:db8::53", "192.0.2.53 192.0.2.54", "192.0.2.53:67", "dhcp.example.org"):
        bench.refused(
            MODULE, {"name": "campus", "servers": servers}, "servers", f'"{servers}"', "IPv4", code="invalid_value"
        )
    bench.refused(MODULE, {"name": ""}, "name", "empty", code="invalid_value")
    bench.refused(MODULE, {"servers": "192.0.2.53"}, "name", "uuid", code="invalid_value")
    if _has_table(bench):
        bench.refused(MODULE, {"name": "campus"}, "servers", "create", code="invalid_value")


def test_ports_without_a_mac_address(bench: Bench) -> None:
    """OVN can crash because of such a port in a switch with a relay, whichever part comes last."""
    if not _has_table(bench):
        return
    for command in (
        "lr-add edge",
        "lrp-add edge edge-web 02:00:00:00:01:01 10.1.0.1/24",
        "ls-add web",
        "lsp-add web web-1",
    ):
        bench.both(command)
    bench.both(
        "lsp-add web web-up -- lsp-set-type web-up router -- lsp-set-options web-up router-port=edge-web -- "
        "lsp-set-addresses web-up router"
    )
    relay = {"name": "edge-web", "dhcp_relay": "campus"}
    uplink = {"name": "web", "other_config": {"dhcp_relay_port": "web-up"}}
    bench.run(MODULE, [Step({"name": "campus", "servers": "192.0.2.53"})])
    for first, last in (
        (("logical_router_port", relay), ("logical_switch", uplink)),
        (("logical_switch", uplink), ("logical_router_port", relay)),
    ):
        bench.module(*first)
        bench.refused(*last, 'switch "web"', '"web-1"', "MAC address in addresses", code="conflict")
        document = (
            {"logical_switches": [uplink]}
            if last[0] == "logical_switch"
            else {"logical_routers": [{"name": "edge", "ports": [relay]}]}
        )
        bench.refused(
            "topology", {"document": document}, 'switch "web"', '"web-1"', "MAC address in addresses", code="conflict"
        )
        bench.module(
            first[0], {"name": first[1]["name"], **({"dhcp_relay": ""} if first[1] is relay else {"other_config": {}})}
        )
    bench.module("logical_switch_port", {"name": "web-1", "addresses": ["02:00:00:00:00:01"]})
    bench.module("logical_switch", uplink)
    bench.module("logical_router_port", relay)
    for addresses in ([], ["unknown"], ["dynamic"]):
        bench.refused(
            "logical_switch_port",
            {"switch": "web", "name": "web-2", "addresses": addresses},
            '"web-2"',
            "MAC address",
            code="conflict",
        )
    bench.module("logical_switch", {"name": "web", "other_config": {**uplink["other_config"], "subnet": "10.1.0.0/24"}})
    bench.module("logical_switch_port", {"switch": "web", "name": "web-2", "addresses": ["dynamic"]})
