# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of operations claim only what a run has done."""

from __future__ import annotations

from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.removal.plan import _REMOVED
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plan import plan

RUN = {"hosts": ["c1", "h1"], "completed": ["c1", "h1"], "check": False, "limit": ""}
BACKUP = {"item": "OVN_Northbound", "action": "made", "file": "/nb.gz", "removed": []}
RESTORE = {
    "source": {"OVN_Northbound": {"host": "c1", "contents": "/nb.gz"}},
    "serving": {"OVN_Northbound": ["c2"]},
    "losses": [],
    "notes": [],
}
MEMBERS = {"changes": True, "notes": [], "lost": [], "going": ["c4"]}
DRAIN = {"changed": True, "gateways": {"up": {"h1": 0}}, "carriers": {"cr-up": "h2"}}
ROTATION = {"authority": False, "replaces": False, "certificates": ["h1"]}
UPGRADE = {"procedure": "rolling", "from": "24.03", "text": ""}
PLAIN_SITE = {"all": {"vars": {"ovn_tls": False}}}
EMPTY_HOST: dict[str, list[str]] = {part: [] for part in _REMOVED}

# The arguments of a run that changes something, and its verdict.
CHANGES: dict[str, tuple[dict[str, Any], str]] = {
    "backup": ({"backups": [{"results": [BACKUP]}, {}], "copies": []}, "These databases are backed up."),
    "restore": (
        {"plan": RESTORE, "saved": {}, "central": ["c1"], "lost": []},
        "OVN_Northbound is restored from c1:/nb.gz",
    ),
    "recovery": (
        {"plan": RESTORE, "central": ["c1"], "lost": []},
        "The cluster of OVN_Northbound is recreated from the data of c1.",
    ),
    "members": ({"steps": MEMBERS, "lock_outs": ["c4 is locked out."]}, "The members have changed."),
    "restart": ({"order": [{"name": "OVN_Northbound", "host": "c1"}]}, "These servers have restarted"),
    "conversion": ({"plan": {}, "mode": "raft", "tls": True}, "The databases run in the mode raft, with TLS."),
    "drain": (
        {"pattern": "h*", "drained": DRAIN, "bindings": [{"item": "h1", "ports": [{"logical_port": "web-1"}]}]},
        "h1: drained.",
    ),
    "undrain": ({"chassis": ["h1"], "undrained": DRAIN}, "h1: undrained."),
    "chassis_removal": (
        {
            "hosts": ["h1"],
            "groups": {},
            "registered": {"chassis": [{"name": "h1"}], "missing": []},
            "lock_outs": [],
            "keeping_access": [],
        },
        "h1: removed from the site.",
    ),
    "encap": ({"encaps": [{"chassis": "h1", "types": ["vxlan"], "said": False}]}, "The tunnels of h1 use vxlan."),
    "rotation": (
        {"plan": ROTATION, "activated": ["h1"], "steps": 3, "lost": [], "after_leak": []},
        "New certificates are in use on h1.",
    ),
    "upgrade": ({"plan": UPGRADE, "left": UPGRADE, "excluded": []}, "The upgrade from OVN 24.03 is complete."),
    "interconnect": ({"central": ["c1"], "state": "present"}, "The site is in the interconnection"),
    "take_over": (
        {
            "plan": {"moves": {"h1": {"moved": ["ovn-controller"]}}, "inventory": PLAIN_SITE},
            "files": {"inventory": "a b.yml"},
            "is_new": True,
            "confirmed": True,
            "back": False,
        },
        "The daemons of h1 now run in the units of the packages.",
    ),
    "removal": (
        {
            "plan": {"hosts": {"h1": {**EMPTY_HOST, "units": ["ovn-host"]}}, "refusals": []},
            "unreachable": [],
            "backups": "",
            "aside": "",
        },
        "OVN is removed from h1.",
    ),
}


def answer(name: str, run: dict[str, Any] | None = None, **arguments: Any) -> str:
    return "\n".join(plan(f"{name}_answer", run or RUN, **{**CHANGES[name][0], **arguments}))


@pytest.mark.parametrize("name", CHANGES)
def test_verdict_comes_first(name: str) -> None:
    assert answer(name).startswith(CHANGES[name][1])


@pytest.mark.parametrize("name", sorted(CHANGES.keys() - {"take_over"}))  # check mode never confirms it
def test_check_mode_claims_no_change(name: str) -> None:
    lines = answer(name, {**RUN, "check": True}).splitlines()
    assert "would" in lines[0]
    assert "without --check" in lines[-1]


@pytest.mark.parametrize("name", sorted(CHANGES.keys() - {"drain", "undrain"}))  # they run on one host
def test_failed_host_is_in_the_verdict(name: str) -> None:
    lines = answer(name, {**RUN, "completed": ["h1"]}).splitlines()
    assert lines[0].endswith("is not complete. Failed or unreachable: c1.")


@pytest.mark.parametrize(
    ("name", "arguments"),
    [
        ("backup", {"backups": [{"results": [{**BACKUP, "action": "kept"}]}]}),
        ("restore", {"plan": {**RESTORE, "source": {}}}),
        ("recovery", {"plan": {**RESTORE, "source": {}}}),
        ("members", {"steps": {**MEMBERS, "changes": False}}),
        ("drain", {"drained": {**DRAIN, "changed": False}}),
        ("undrain", {"undrained": {**DRAIN, "changed": False}}),
        ("chassis_removal", {"registered": {"chassis": [], "missing": ["h1"]}}),
        ("rotation", {"activated": []}),
        ("upgrade", {"plan": {**UPGRADE, "procedure": "none"}}),
        ("take_over", {"plan": {"moves": {"h1": {"moved": []}}, "inventory": PLAIN_SITE}}),
        ("removal", {"plan": {"hosts": {"h1": EMPTY_HOST}}}),
    ],
)
def test_nothing_to_do(name: str, arguments: dict[str, Any]) -> None:
    assert CHANGES[name][1] not in answer(name, **arguments)


@pytest.mark.parametrize(
    ("name", "arguments", "text"),
    [
        ("drain", {}, "northbound.ovn.undrain_chassis -e 'ovn_host=h*'"),
        ("drain", {}, "Gateways now on h2: up\nWorkloads on h1, which only their manager can move: web-1"),
        ("restore", {"saved": {"file": "/before.gz"}}, "before the restore is in c2:/before.gz"),
        ("recovery", {"lost": ["c3"]}, "Never start c3"),
        ("members", {}, "Remove c4 from the group ovn_central"),
        ("members", {}, "rotate_certificates -e ovn_rotate_certificates_leaked=true"),
        ("encap", {}, 'Write ovn_controller_encap_types: ["vxlan"] into the inventory'),
        ("rotation", {"plan": {**ROTATION, "replaces": True}, "steps": 1}, "paused after step 1 of 3"),
        ("upgrade", {"excluded": ["h2"]}, "does not include h2"),
        ("take_over", {"confirmed": False, "back": True}, "-i 'a b.yml' -e ovn_take_over_confirm=true -e ovn_take_"),
        ("take_over", {"confirmed": False, "is_new": False}, "a b.yml already exists, and was kept"),
    ],
)
def test_details(name: str, arguments: dict[str, Any], text: str) -> None:
    assert text in answer(name, **arguments)


def test_limit() -> None:
    assert "With --limit, this run covered only c1, h1." in answer("conversion", {**RUN, "limit": "!h2"})


def test_unreachable_chassis_does_not_hide_a_restore() -> None:
    text = answer("restore", {**RUN, "completed": ["c1"]})
    assert text.startswith("OVN_Northbound is restored")
    assert "Failed or unreachable: h1." in text
