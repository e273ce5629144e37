# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lists of the optional roles, in check mode on a host that has none of their files. systemctl is a mock."""

from __future__ import annotations

import json
import os
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.playbooks import ROOT, run_playbooks

pytestmark = pytest.mark.slow

UNITS = "/etc/systemd/system"
CLUSTER = "0a1b2c3d-0000-4000-8000-000000000001"
DEBIAN = {"ansible_facts": {"os_family": "Debian", "distribution": "Debian"}}
INVENTORY = """
[ovn_central]
c1 ansible_connection=local ovn_address=192.0.2.1
[ovn_kubernetes]
c1
"""
# Each unit runs, and has started with the host.
SYSTEMCTL = """#!/bin/sh
shift 2
for unit; do printf 'ActiveState=active\\nUnitFileState=enabled\\n\\n'; done
"""


def predict(directory: Path, role: str, variables: dict[str, Any], state: str = "present") -> dict[str, Any]:
    """Return the result of the module installation for the list of a role."""
    (directory / "systemctl").write_text(SYSTEMCTL)
    (directory / "systemctl").chmod(0o755)
    (directory / "hosts").write_text(INVENTORY)
    options = {"list": f"{{{{ __{role}_list }}}}", "state": state, "root": str(directory)}
    saving = {"dest": str(directory / "result.json"), "content": "{{ result | to_json }}"}
    play = {
        "hosts": "c1",
        "gather_facts": False,
        "roles": ["northbound.ovn.ovn_names"],
        "vars_files": [str(ROOT / "roles" / role / kind / "main.yml") for kind in ("defaults", "vars")],
        "environment": {"PATH": f"{directory}:{os.environ['PATH']}"},
        "tasks": [
            {"northbound.ovn.internal_installation": options, "check_mode": True, "diff": True, "register": "result"},
            {"ansible.builtin.copy": saving},
        ],
    }
    (directory / "play.yml").write_text(json.dumps([play]))
    extra = json.dumps({"ansible_python_interpreter": sys.executable, **variables})
    [(status, output)] = run_playbooks(directory, [["play.yml", "--inventory=hosts", "--extra-vars", extra]])
    assert status == 0, output
    return dict(json.loads((directory / "result.json").read_text()))


def new_text(result: dict[str, Any], path: str) -> str:
    """Return the mode, owner and content that the diff shows for a file."""
    [diff] = [diff for diff in result["diff"] if diff["after_header"] == path]
    return str(diff["after"])


def test_metrics(tmp_path: Path) -> None:
    result = predict(tmp_path, "ovn_metrics", {"ovn_interconnect_zone": "west"})
    arguments = ".py --role=central --role=zone --certificate=/etc/ovn/tls/cert.pem /var/lib/prometheus/"
    assert arguments in new_text(result, f"{UNITS}/ovn-metrics.service")
    assert result["services"] == {"ovn-metrics.timer": ["restart"]}


@pytest.mark.parametrize("tls", [True, False])
@pytest.mark.parametrize("role", ["ovn_relay", "ovn_vtep", "ovn_interconnect"])
@pytest.mark.nightly
def test_only_the_role_restarts_its_daemon(role: str, tls: bool, tmp_path: Path) -> None:
    result = predict(tmp_path, role, {**DEBIAN, "ovn_tls": tls})
    [unit] = result["paths"]
    assert ("\n    --ca-cert=/etc/ovn/tls/ca.pem \\\n" in new_text(result, unit)) == tls
    assert "[]" not in new_text(result, unit)
    assert result["services"] == {}


def test_ovn_ic_gets_the_cluster_id_first(tmp_path: Path) -> None:
    replies = [{"stdout": json.dumps([{"rows": [{"cid": cid}]}])} for cid in (["uuid", CLUSTER], ["set", []])]
    variables = {"ovn_interconnect_addresses": ["192.0.2.9"], "__ovn_interconnect_ids": {"results": replies}}
    result = predict(tmp_path, "ovn_interconnect", {**DEBIAN, **variables})
    words = new_text(result, f"{UNITS}/ovn-ic.service.d/northbound.conf").split()
    assert f"--ic-nb-db=cid:{CLUSTER},ssl:192.0.2.9:6645" in words
    assert "--ic-sb-db=ssl:192.0.2.9:6646" in words


@pytest.mark.parametrize("is_new", [True, False])
@pytest.mark.nightly
def test_ipsec_reloads_for_a_new_certificate(is_new: bool, tmp_path: Path) -> None:
    certificate = tmp_path / "cert.pem"
    certificate.touch()
    if not is_new:
        os.utime(certificate, (0, 0))
    files = {"certificate": str(certificate), "ca_cert": str(certificate)}
    services = predict(tmp_path, "ovn_ipsec", {"__ovn_ipsec_files": files})["services"]
    assert services["strongswan-starter"] == ["stop", "disable"]
    assert (services.get("openvswitch-ipsec") == ["reload"]) == is_new


def test_bird_reloads_and_loses_the_passwords_of_earlier_releases(tmp_path: Path) -> None:
    copy = tmp_path / "run/ovn-bgp/bird.conf"
    copy.parent.mkdir(parents=True)
    copy.write_text("password")
    result = predict(tmp_path, "ovn_bgp", DEBIAN)
    assert result["paths"] == [f"{UNITS}/ovn-bgp.service", str(copy)]
    assert result["services"]["ovn-bgp"] == ["reload"]


def test_new_evpn_units_restart_nothing(tmp_path: Path) -> None:
    links = [{"path": f"{UNITS}/ovn-controller.service.wants/ovn-evpn@{vni}.service"} for vni in (10, 30)]
    variables = {
        "ovn_bgp_evpn": {"web": 10},
        "__ovn_bgp_plan": {"vtep": "192.0.2.1", "device_units": ["ovn-evpn@10.service"]},
        "__ovn_bgp_existing": {"files": links},
        "__ovn_bgp_profiles": {"files": [{"path": "/etc/apparmor.d/bgpd"}]},
    }
    result = predict(tmp_path, "ovn_bgp", {**DEBIAN, **variables})
    assert result["services"] == {
        "ovn-bgp": ["stop", "disable"],
        "ovn-evpn@10.service": ["reload"],
        "ovn-evpn@30.service": ["stop", "disable"],
    }
    assert "/run/frr/ovn/{,**} rwk,\n" in new_text(result, "/etc/apparmor.d/abstractions/frr.d/northbound-ovn")
    assert "apparmor_parser" in new_text(result, f"{UNITS}/ovn-frr-bgpd.service")
    assert "apparmor_parser" not in new_text(result, f"{UNITS}/ovn-frr-zebra.service")


def test_kubernetes_shows_no_kubeconfig(tmp_path: Path) -> None:
    (tmp_path / "kubeconfig").write_text('{"token": "correct horse"}')
    result = predict(tmp_path, "ovn_kubernetes", {**DEBIAN, "ovn_kubernetes_kubeconfig": "kubeconfig"})
    assert "horse" not in json.dumps(result)
    assert new_text(result, "/etc/ovn/kubernetes.kubeconfig").startswith("mode 0600")
    _mode, settings = new_text(result, "/etc/ovn/kubernetes.json").split("\n\n")
    assert json.loads(settings)["nodes"] == [["c1", "c1"]]
    assert result["services"] == {"ovn-kubernetes": ["restart"], "ovn-kubernetes-node": ["restart"]}


@pytest.mark.parametrize(
    ("role", "unit"),
    [("ovn_bgp", "ovn-frr-bgpd"), ("ovn_interconnect", "ovn-ic"), ("ovn_kubernetes", "ovn-kubernetes-node")],
)
@pytest.mark.nightly
def test_removal_needs_no_facts_settings_or_record(role: str, unit: str, tmp_path: Path) -> None:
    result = predict(tmp_path, role, {f"{role}_state": "absent"}, state="absent")
    assert result["services"][unit] == ["stop", "disable"]
