# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action packages on a simulated host, whose package manager only records its calls."""

from __future__ import annotations

import json
import sys
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks

# Replaces the modules apt and dnf. Only updated lists have the package "late", and none have "unknown".
MODULE = """\
import json, os
from ansible.module_utils.basic import AnsibleModule
names = "name state lock_timeout policy_rc_d update_cache update_cache_retries only_upgrade install_recommends".split()
module = AnsibleModule({name: {"type": "raw"} for name in names}, supports_check_mode=True)
options = {name: value for name, value in module.params.items() if value is not None}
assert os.environ["NEEDRESTART_SUSPEND"] == "1"
with open(os.environ["CALLS"], "a+") as calls:
    print(json.dumps(options), file=calls)
    calls.seek(0)
    updated = "update_cache" in calls.read()
if "update_cache" in options:
    module.fail_json(msg="One source is unreachable: ")
if options["name"] == ["unknown"] or (options["name"] == ["late"] and not updated):
    module.fail_json(msg="No package matching it is available")
module.exit_json(changed=True)
"""
DEBIAN = {"os_family": "Debian", "distribution": "Debian", "pkg_mgr": "apt"}
CENTOS = {"os_family": "RedHat", "distribution": "CentOS", "pkg_mgr": "dnf"}
PROGRAMS = {
    "apt": {
        "dpkg-query": "case $2 in *source*) exit; esac; echo installed ovn-host; echo config-files new",
        "apt-get": "",
        "apt-cache": "",
        "dpkg": "",
    },
    "dnf": {"rpm": "echo installed ovn25.03; echo installed ovn25.03-host; echo installed openvswitch3.5", "dnf": ""},
}
APT_OPTIONS = {"state": "present", "lock_timeout": 0}
DNF_OPTIONS = {"state": "present", "lock_timeout": 600}


def task(names: list[str], options: dict[str, Any] | None = None, **keywords: Any) -> dict[str, Any]:
    return {"northbound.ovn.internal_packages": {"names": names, **(options or {})}, **keywords}


def upgrade_task() -> dict[str, Any]:
    """Return the task with which the upgrade playbook installs packages."""
    [step] = yaml.safe_load((ROOT / "playbooks/tasks/upgrade_apt.yml").read_text())
    packages = [
        {"name": "ovn-host", "source": "ovn", "offered": "25.03.1-1"},
        {"name": "openvswitch-switch", "source": "openvswitch", "offered": "3.5.1-1"},
    ]
    return {**step, "vars": {**step["vars"], "__ovn_releases": {"packages": packages}}}


def play(directory: Path, facts: dict[str, str], **tasks: dict[str, Any]) -> dict[str, Any]:
    """Return the result of each task, with the `calls` of the module and the `commands` that it has caused."""
    for name in ("bin", "library"):
        (directory / name).mkdir()
    (directory / f"library/{facts['pkg_mgr']}.py").write_text(MODULE)
    for name, script in PROGRAMS[facts["pkg_mgr"]].items():
        (directory / "bin" / name).write_text(f'#!/bin/sh\necho {name} "$@" >> "$COMMANDS"\n{script}\n')
        (directory / "bin" / name).chmod(0o755)
    steps = []
    for name, step in tasks.items():
        logs = {"CALLS": f"{directory}/{name}.calls", "COMMANDS": f"{directory}/{name}.commands"}
        for path in logs.values():
            Path(path).touch()
        environment = {"PATH": f"{directory}/bin", **logs}
        steps.append({**step, "register": name, "ignore_errors": True, "environment": environment})
    content = "{{ [" + ", ".join(tasks) + "] | to_json }}"
    steps.append({"ansible.builtin.copy": {"content": content, "dest": f"{directory}/results"}})
    playbook = [{"hosts": "all", "gather_facts": False, "roles": ["northbound.ovn.ovn_names"], "tasks": steps}]
    (directory / "play.yml").write_text(yaml.safe_dump(playbook))
    variables = json.dumps({"ansible_facts": facts, "ansible_python_interpreter": sys.executable})
    [(status, output)] = run_playbooks(directory, [["play.yml", "-ih1,", "-clocal", "-e", variables]])
    assert status == 0, output
    results = dict(zip(tasks, json.loads((directory / "results").read_text())))
    for name, result in results.items():
        result["calls"] = [json.loads(line) for line in (directory / f"{name}.calls").read_text().splitlines()]
        result["commands"] = (directory / f"{name}.commands").read_text().splitlines()
    return results


@pytest.mark.slow
def test_apt(directory: Path) -> None:
    results = play(
        directory,
        DEBIAN,
        complete=task(["ovn-host"]),
        unmanaged=task(["new"], vars={"ovn_manage_packages": "{{ 'no' }}"}),
        new=task(["ovn-host", "new"], vars={"__ovn_packages_apt": {"policy_rc_d": 101}}),
        checked=task(["late"], {"without_daemons": True}, check_mode=True),
        late=task(["late"]),
        unknown=task(["unknown"]),
        removed=task(["ovn-host", "new"], {"step": "remove"}),
        upgraded=upgrade_task(),
    )
    assert [name for name, result in results.items() if result.get("failed")] == ["unknown"], results
    changed = [name for name, result in results.items() if result["changed"]]
    assert changed == ["new", "checked", "late", "removed", "upgraded"]
    assert results["complete"]["calls"] == []
    assert results["unmanaged"]["commands"] == []
    assert results["new"]["calls"] == [{**APT_OPTIONS, "name": ["new"], "policy_rc_d": 101}]
    assert results["checked"]["calls"] == [{**APT_OPTIONS, "name": ["late"], "policy_rc_d": 101}]
    assert [call.get("name") for call in results["late"]["calls"]] == [["late"], None, ["late"]]
    assert results["unknown"]["msg"] == (
        "unknown: not installed, because the host's package sources do not provide them (One source is unreachable; "
        "No package matching it is available). Correct /etc/apt/sources.list.d, the network or the name server of h1, "
        "or install the packages yourself and set ovn_manage_packages: false."
    )
    assert results["removed"]["commands"][-1] == "dpkg --purge ovn-host"
    upgrade_options = {**APT_OPTIONS, "only_upgrade": True, "install_recommends": False, "policy_rc_d": 101}
    assert results["upgraded"]["calls"] == [
        {**upgrade_options, "name": ["openvswitch-switch=3.5.1-1"]},
        {**upgrade_options, "name": ["ovn-host=25.03.1-1"]},
    ]


@pytest.mark.slow
def test_dnf(directory: Path) -> None:
    results = play(
        directory,
        CENTOS,
        same=task(["ovn25.03-host", "ovn25.03-central"]),
        second=task(["ovn26.03-host"], vars={"ovn_release": 26.03}),
        unrelated=task(["openssl"], vars={"ovn_release": 26.03}),
        unknown=task(["unknown"], check_mode=True),
        refreshed=task([], {"step": "refresh"}),
    )
    assert [name for name, result in results.items() if result["failed"]] == ["second", "unknown"], results
    assert [name for name, result in results.items() if result["changed"]] == ["same", "unrelated"]
    assert results["same"]["calls"] == [{**DNF_OPTIONS, "name": ["ovn25.03-central"]}]
    assert results["second"]["calls"] == []
    assert 'h1 has ovn25.03, but ovn_release is "26.03" and' in results["second"]["msg"]
    assert "Add the package source" in results["unknown"]["msg"]
    assert results["refreshed"]["commands"] == ["dnf --assumeyes --refresh makecache"]
