# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hold on the packages, with the real apt and dpkg. The modules run in this process, for a private record."""

from __future__ import annotations

import fcntl
import json
import subprocess
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare.roles import RoleComparison
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.installation import record
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages import hold
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.apt import Apt
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import PackageError
from ansible_collections.northbound.ovn.plugins.module_utils._task.observe_host import HostObserver
from ansible_collections.northbound.ovn.plugins.modules.internal_packages import run_step
from ansible_collections.northbound.ovn.plugins.modules.internal_release_info import releases
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.report import HealthReport
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.site import CheckedSite
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.updates import check_waiting_updates
from ansible_collections.northbound.ovn.tests.support.apt_host import AptHost
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks

OVN = ["openvswitch-common", "ovn-central", "ovn-common"]


@pytest.fixture(name="host")
def _host(directory: Path, monkeypatch: pytest.MonkeyPatch) -> AptHost:
    monkeypatch.setattr(record, "DIRECTORY", str(directory / "records"))
    monkeypatch.setattr(hold, "RECORD", str(directory / "records/held-packages"))
    host = AptHost(directory / "host", dict.fromkeys([*OVN, "other"], 1))
    host.offer(*(f"{name}=2" for name in [*OVN, "other"]))
    return host


def module_on(host: AptHost, check_mode: bool = False, **params: Any) -> Any:
    def run_command(command: list[str], **_options: Any) -> tuple[int, str, str]:
        done = subprocess.run(command, env=host.environment, check=False, capture_output=True, text=True)
        return done.returncode, done.stdout, done.stderr

    return SimpleNamespace(params=params, check_mode=check_mode, run_command=run_command)


def step(host: AptHost, name: str, **options: Any) -> dict[str, Any]:
    return run_step(module_on(host, **{"step": name, "names": [], "hold": None, "without_daemons": False, **options}))


def release_info(host: AptHost) -> dict[str, Any]:
    return releases(module_on(host, release=None, rpm_releases={}, run_directories=[], data_directory=str(host.root)))


def differences(host: AptHost, wanted: bool) -> list[str]:
    """Return what deploy finds."""
    role_list = {"name": "ovn_packages", "parts": [{"name": "hold", "wanted": wanted}]}
    found: dict[str, list[Any]] = {"central": []}
    comparison = RoleComparison({"lists": [role_list], "fingerprints": {}, "manage_packages": True}, "central")
    comparison.add_differences(module_on(host).run_command, found)
    return [difference.sentence for difference in found["central"]]


def health(host: AptHost) -> HealthReport:
    observed = HostObserver(module_on(host, observe=[{"name": "updates", "arguments": {}}])).observe()
    report = HealthReport()
    check_waiting_updates(report, CheckedSite({"c1": {"__ovn_health_first": observed}}, {"ovn_central": ["c1"]}))
    return report


def test_apt_upgrade_skips_only_ovn(host: AptHost) -> None:
    assert step(host, "install", hold=True)["hold_differs"]
    assert differences(host, wanted=True) == [f"{name} is not on hold" for name in OVN]
    predicted = step(host, "hold", hold=True, check_mode=True)
    assert host.held() == []
    assert step(host, "hold", hold=True) == predicted
    assert predicted["diff"] == {"before": {"held": []}, "after": {"held": OVN}}
    assert not step(host, "install", hold=True)["hold_differs"]
    assert differences(host, wanted=True) == []

    host.run("apt-get", "--yes", "dist-upgrade")
    assert host.installed() == ["openvswitch-common=1", "other=2", "ovn-central=1", "ovn-common=1"]


def test_hold_of_an_administrator_stays(host: AptHost) -> None:
    host.run("apt-mark", "hold", "openvswitch-common", "other")
    step(host, "hold", hold=True)
    assert [package["name"] for package in release_info(host)["packages"] if package["held"]] == ["openvswitch-common"]

    step(host, "upgrade", names=["ovn-common=2"])
    assert host.held() == ["openvswitch-common", "other"]
    step(host, "hold")
    assert differences(host, wanted=False) == ["ovn-central is on hold", "ovn-common is on hold"]
    assert step(host, "hold", hold=False)["changed"]
    assert host.held() == ["openvswitch-common", "other"]
    assert not step(host, "hold")["changed"], "an upgrade does not turn the hold on"


def test_interrupted_upgrade(host: AptHost) -> None:
    step(host, "hold", hold=True)
    step(host, "upgrade", names=["ovn-common=1"])
    assert release_info(host)["unheld"] == [], "nothing is to install"

    step(host, "upgrade", names=["ovn-common=2"])
    host.run("apt-get", "--yes", "install", "ovn-common=2", "ovn-central=2")
    assert release_info(host)["unheld"] == OVN
    assert len(differences(host, wanted=True)) == len(OVN)
    assert step(host, "hold")["changed"]
    assert host.held() == OVN


def test_hold_is_repeated_after_a_lock(host: AptHost) -> None:
    with (host.root / "dpkg/lock-frontend").open("w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        with pytest.raises(PackageError) as error:
            step(host, "hold", hold=True)
    assert Apt().is_locked({"msg": error.value.message})
    step(host, "hold", hold=True)
    assert host.held() == OVN


def test_health_reports_waiting_updates(host: AptHost) -> None:
    assert health(host).findings == [], "without the hold, apt installs them"
    step(host, "hold", hold=True)
    [finding] = health(host).findings
    assert finding.diagnostic.code == "updates_waiting"
    assert finding.diagnostic.message.endswith(": Open vSwitch 2, OVN 2.")

    host.offer("ovn-common=1", "other=2")
    assert health(host) == HealthReport()
    (host.root / "etc/sources.list").write_text("nonsense\n")
    assert "c1, whose package lists could not be read" in health(host).unknown[0]


@pytest.mark.slow
def test_further_package_does_not_upgrade_ovn(directory: Path) -> None:
    newer = ["ovn-common=2", "ovn-central=2", "ovn-host=2"]
    hosts = {name: AptHost(directory / name, {"ovn-central": 1, "ovn-common": 1}) for name in ("kept", "replaced")}
    hosts["kept"].offer(*newer, "ovn-host=1")
    hosts["kept"].run("apt-mark", "hold", "ovn-central", "ovn-common")
    hosts["replaced"].offer(*newer)
    install = {"northbound.ovn.internal_packages": {"names": ["ovn-host"]}}
    tasks = [{**install, "environment": host.environment} for host in hosts.values()]
    (directory / "play.yml").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    variables = json.dumps({"ansible_facts": {"pkg_mgr": "apt"}, "ansible_python_interpreter": "/usr/bin/python3"})

    [(_status, output)] = run_playbooks(directory, [["play.yml", "-ih1,", "-clocal", "-e", variables]])

    assert hosts["kept"].installed() == ["ovn-central=1", "ovn-common=1", "ovn-host=1"], output
    assert hosts["replaced"].installed() == ["ovn-central=1", "ovn-common=1"]
    assert "run northbound.ovn.upgrade first" in output
