# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The features of OVN 26.09, on a schema that is derived from Debian sid's."""

from __future__ import annotations

from collections.abc import Iterator
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.project.derived_schemas import schema_of
from ansible_collections.northbound.ovn.tests.support.steps import Bench, Step


@pytest.fixture(name="next_release")
def _next_release(directory: Path) -> Iterator[Bench]:
    path = schema_of("26.09", "ovn-nb", directory)
    pair = (Ovsdb(directory, path), Ovsdb(directory, path))
    yield Bench(*pair)
    for server in pair:
        server.stop()


@pytest.mark.needs_sid
def test_options_of_an_address_set(next_release: Bench) -> None:
    admins = {"name": "admins"}
    next_release.run(
        "address_set",
        [
            Step(
                {**admins, "addresses": ["10.9.0.0/24"], "options": {"ic-adv": True}},
                row={"options": {"ic-adv": "true"}},
            ),
            Step({**admins, "options": {"ic-adv": "false"}}),
            Step({**admins, "options": {"ic-adv": None}}, row={"options": {}, "addresses": ["10.9.0.0/24"]}),
        ],
    )
    assert next_release.db.row("Address_Set")["options"] == ["map", []]


@pytest.mark.needs_sid
def test_network_function_with_copied_packets(next_release: Bench) -> None:
    next_release.both("ls-add web", "lsp-add web tap", "lsp-add web out")
    next_release.run(
        "network_function",
        [
            Step({"name": "ids", "id": 1, "inport": "tap"}, row={"inport": "tap", "outport": None}),
            Step({"name": "ids", "outport": "out"}, row={"outport": "out"}),
            Step({"name": "ids", "outport": ""}, row={"outport": None}),
            Step({"name": "ids", "outport": ""}, changed=False),
        ],
    )
    next_release.run(
        "network_function_group",
        [Step({"name": "watch", "id": 1, "mode": "vtap", "network_function": ["ids"]}, row={"mode": "vtap"})],
    )


def test_options_on_current_servers(bench: Bench) -> None:
    words = f"options: needs OVN 26.09 or newer (schema 7.19.0); this server has {bench.db.schema['version']}"
    if not bench.has("26.09"):
        bench.refused("address_set", {"name": "admins", "options": {"ic-adv": True}}, words, code="schema_mismatch")
    bench.run("address_set", [Step({"name": "admins", "options": {}}, "create Address_Set name=admins")])
