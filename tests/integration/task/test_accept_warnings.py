# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The `accept_warnings` option and the `diagnostics` result."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.runner import printed_warnings, run_module

SWITCHES = [{"name": name, "other_config": {"mcast_snooping": "true"}} for name in ("web", "db")]


def apply(nb: Ovsdb, accepted, fails: str = "", **options):
    arguments = {"remotes": nb.remotes, "document": {"logical_switches": SWITCHES}, "accept_warnings": accepted}
    return run_module("topology", {**arguments, **options}, warnings=True, fails=fails)


def test_records_and_lines(nb: Ovsdb) -> None:
    result = apply(nb, [])
    message = "other_config: mcast_snooping is unknown, so OVN probably ignores it"
    assert result["diagnostics"] == [
        {
            "code": "unknown_key",
            "object": f"logical_switches[{index}]",
            "message": message,
            "remedy": "did you mean mcast_snoop?",
        }
        for index in (0, 1)
    ]
    assert printed_warnings(result) == [
        f"logical_switches[0], logical_switches[1]: {message}; did you mean mcast_snoop? [unknown_key]"
    ]


def test_accepted_by_code(nb: Ovsdb) -> None:
    result = apply(nb, ["unknown_key"])
    assert printed_warnings(result) == ["2 accepted warnings: unknown_key"]
    assert "diagnostics" not in result


def test_accepted_by_object(nb: Ovsdb) -> None:
    result = apply(nb, [{"code": "unknown_key", "object": "logical_switches[0]"}])
    remaining, accepted = printed_warnings(result)
    assert remaining.startswith("logical_switches[1]: ")
    assert accepted == "1 accepted warning: unknown_key"
    assert [record["object"] for record in result["diagnostics"]] == ["logical_switches[1]"]


@pytest.mark.parametrize(
    ("code", "says"), [("unknown_keys", "did you mean unknown_key?"), ("interruption", "cannot be accepted")]
)
def test_unknown_code_warns(nb: Ovsdb, code: str, says: str) -> None:
    result = apply(nb, [code])
    about_the_entry, about_the_switches = printed_warnings(result)
    assert about_the_entry.startswith(f"accept_warnings: '{code}' is not the code of a warning")
    assert about_the_entry.endswith(f"{says} [accepted_code_unknown]")
    assert about_the_switches.endswith("[unknown_key]")
    assert len(nb.rows("Logical_Switch")) == 2


def test_malformed_entry_changes_nothing(nb: Ovsdb) -> None:
    assert apply(nb, [{"unknown_key": "web"}], fails="write CODE or")["failure"]["code"] == "invalid_value"
    assert nb.rows("Logical_Switch") == []
