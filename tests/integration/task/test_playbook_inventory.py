# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every playbook fails, and names the cause, if its run has no host to work on. Ansible alone would report success."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks

pytestmark = pytest.mark.slow
PLAYBOOKS = sorted(path.stem for path in (ROOT / "playbooks").glob("*.yml"))

# No playbook can contact a host. The first play also works if variables of the connection are undefined on localhost.
HOSTS = {
    "all": {
        "vars": {
            "ansible_connection": "ssh",
            "ansible_ssh_executable": "/bin/false",
            "ansible_host": "{{ ovn_address }}",
        },
        "hosts": {"other": None},
        "children": {"ovn_central": {"hosts": {"c1": None, "c2": None}}, "ovn_chassis": {"hosts": {"h1": None}}},
    }
}
CHASSIS_ONLY = {"ovn_chassis": {"hosts": {"h1": None}}}

LIMIT = "--limit 'other' excludes them. Add one to it, or run without --limit."
NO_CENTRAL = "The inventory has no host in the group ovn_central. Put the hosts"
NO_HOST = "ovn_host is not set. Name the host"
CASES = [  # a playbook, its arguments, and its error message
    ("health", ["-ihosts.yml", "--limit=other"], LIMIT),
    ("remove_member", ["-ihosts.yml", "--limit=other", "-eovn_host=c1"], LIMIT),
    ("convert", ["-ichassis.yml"], NO_CENTRAL),
    ("health", ["-iempty.yml"], NO_CENTRAL),
    ("health", ["-iempty.yml", "--limit=ovn_central"], NO_CENTRAL),
    ("backup", ["-ihosts.yml", "-eovn_host=h1"], "ovn_host: no host of ovn_central matches 'h1'."),
    ("backup", ["-ihosts.yml", "-eovn_backup_copy=typo"], "ovn_backup_copy: no host of the inventory matches 'typo'."),
    (
        "deploy",
        ["-ihosts.yml", "-eovn_deploy_central=typo"],
        "ovn_deploy_central: no host of the inventory matches 'typo'.",
    ),
    (
        "deploy",
        ["-ihosts.yml", "-eovn_deploy_chassis=typo"],
        "ovn_deploy_chassis: no host of the inventory matches 'typo'.",
    ),
    (
        "deploy",
        ["-ihosts.yml", "-eovn_deploy_chassis=ovn_chassis:!h1", "--limit=h1"],
        "No host of this run matches 'ovn_central:ovn_chassis:!h1'.",
    ),
    ("drain_chassis", ["-ihosts.yml"], NO_HOST),
    ("recover_quorum", ["-ihosts.yml", "-eovn_host=typo"], "ovn_host: no host of ovn_central matches 'typo'."),
    (
        "remove",
        ["-ihosts.yml", "--limit=c1"],
        "--limit 'c1' excludes c2, h1, but this playbook removes OVN from all hosts.",
    ),
    ("remove_chassis", ["-ihosts.yml"], NO_HOST),
    ("remove_chassis", ["-ihosts.yml", "-eovn_host=h1", "--limit=c1"], "No host of this run matches 'h1'."),
    ("remove_member", ["-ihosts.yml"], NO_HOST),
    ("remove_member", ["-ihosts.yml", "-eovn_host=h1"], "ovn_host: no host of ovn_central matches 'h1'."),
    ("restore", ["-ihosts.yml", "-eovn_host=typo"], "ovn_host: no host of ovn_central matches 'typo'."),
    (
        "restore",
        ["-ihosts.yml", "-eovn_host=c1,c2"],
        "No host of this run matches 'ovn_central:!c1:!c2'. Add one to the inventory, or correct",
    ),
    ("rolling_restart", ["-ihosts.yml", "-eovn_host=typo"], "ovn_host: no host of ovn_central matches 'typo'."),
    (
        "rotate_certificates",
        ["-ihosts.yml", "-eovn_host=other"],
        "ovn_host: no host of ovn_central:ovn_chassis matches 'other'.",
    ),
    ("undrain_chassis", ["-ihosts.yml"], NO_HOST),
    (
        "upgrade",
        ["-ihosts.yml", "-eovn_upgrade_chassis=typo"],
        "ovn_upgrade_chassis: no host of ovn_chassis matches 'typo'.",
    ),
]


def test_every_playbook_begins_with_the_checks() -> None:
    for name in {*PLAYBOOKS} - {"take_over"}:  # which writes the groups
        path = ROOT / f"playbooks/{name}.yml"
        while path.name != "inventory.yml":
            first = yaml.safe_load(path.read_text())[0]
            path = path.parent / next(value for key, value in first.items() if key.endswith("import_playbook"))


@pytest.mark.nightly
def test_runs_without_hosts_fail(directory: Path) -> None:
    (directory / "hosts.yml").write_text(yaml.safe_dump(HOSTS))
    (directory / "chassis.yml").write_text(yaml.safe_dump(CHASSIS_ONLY))
    (directory / "empty.yml").write_text("all:\n")
    results = run_playbooks(directory, [[f"northbound.ovn.{name}", *arguments] for name, arguments, _message in CASES])
    for (name, arguments, message), (status, output) in zip(CASES, results, strict=True):
        assert status != 0, f"{name} {arguments}: {output}"
        assert message in " ".join(output.split()), f"{name} {arguments}: {output}"
        assert "UNREACHABLE" not in output, f"{name} {arguments} contacts a host: {output}"


def test_misspelled_names(directory: Path) -> None:
    """Ansible ignores them: the site would have no chassis, and the variable no effect."""
    text = yaml.safe_dump(HOSTS).replace("ovn_chassis", "ovn_chasis")
    (directory / "group.yml").write_text(text)
    typos = yaml.safe_load(yaml.safe_dump(HOSTS).replace("c1: null", "c1: {ovn_adress: 192.0.2.1}"))
    typos["all"]["children"]["ovn_clents"] = {"hosts": {"other": None}}
    typos["all"]["vars"]["ovn_production"] = True  # of earlier releases
    (directory / "typos.yml").write_text(yaml.safe_dump(typos))
    entries = (
        "[{code: unknown_group, object: 'Group ovn_clents'}, {code: unknown_variable, object: 'Variable ovn_adress'}]"
    )
    group, stopped, accepted, backup = run_playbooks(
        directory,
        [
            ["northbound.ovn.deploy", "-igroup.yml"],
            ["northbound.ovn.deploy", "-itypos.yml", "--check"],
            ["northbound.ovn.deploy", "-itypos.yml", f"-e{{ovn_accept_warnings: {entries}}}"],
            ["northbound.ovn.backup", "-itypos.yml"],
        ],
    )
    assert group[0] != 0
    assert "Group ovn_chasis: northbound.ovn does not use this group; did you mean ovn_chassis?" in group[1]
    assert "UNREACHABLE" not in group[1]
    warning = "Variable ovn_adress: northbound.ovn does not read this variable; did you mean ovn_address?"
    assert stopped[0] != 0
    assert warning in " ".join(stopped[1].split())
    assert f"add to ovn_accept_warnings: {entries}" in " ".join(stopped[1].split())
    assert "PLAY [Gather the addresses" not in stopped[1]
    assert "PLAY [Gather the addresses" in accepted[1]
    assert "ovn_production" not in accepted[1]
    assert f"[WARNING]: {warning}" in " ".join(backup[1].split())
    assert backup[1].count("PLAY [") > 1, "the warning stops the run"


def test_hosts_of_optional_groups_count(directory: Path) -> None:
    """A run may have only a relay."""
    inventory = {
        "all": {
            **HOSTS["all"],
            "children": {**HOSTS["all"]["children"], "ovn_sb_relay": {"hosts": {"r1": {"ovn_address": "r1"}}}},
        }
    }
    (directory / "relay.yml").write_text(yaml.safe_dump(inventory))
    [(dummy, output)] = run_playbooks(directory, [["northbound.ovn.health", "-irelay.yml", "--limit=r1"]])
    assert "PROBLEM r1: " in " ".join(output.split()), output
