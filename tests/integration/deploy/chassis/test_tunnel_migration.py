# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_controller plans other tunnels for a running chassis, as the playbook migrate_encap needs it."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import program


@pytest.mark.slow
def test_plan_of_other_tunnels(directory: Path, sb: Ovsdb) -> None:
    host = IsolatedChassis(directory, sb, "h1")
    role = {"name": "northbound.ovn.ovn_controller", "tasks_from": "encap"}
    play: dict[str, Any] = {
        "hosts": "h1",
        "gather_facts": True,
        "gather_subset": ["!all", "network"],
        "vars": {
            "ansible_connection": "local",
            "ansible_python_interpreter": "{{ ansible_playbook_python }}",
            "ovn_tls": False,
            "ovn_controller_sb_remotes": [sb.unix],
            "ovn_controller_encap_ips": ["127.0.0.1"],
            "ovn_controller_datapath": "netdev",
            "ovn_controller_underlay_bridge": "",
        },
        "module_defaults": {
            "northbound.ovn.internal_deployment_info": {"db": host.ovs.unix},
            "northbound.ovn.chassis": {"db": host.ovs.unix},
            "northbound.ovn.row_info": {"remotes": [host.ovs.unix]},
        },
        "tasks": [
            {"ansible.builtin.include_role": role, "vars": {"__ovn_controller_encap_types": ["vxlan"]}},
            {
                "ansible.builtin.copy": {
                    "content": "{{ ovn_controller_encap | to_json }}",
                    "dest": str(directory / "plan"),
                }
            },
        ],
    }
    (directory / "play.yml").write_text(yaml.safe_dump([play]))
    environment = {**ansible(directory), "OVS_RUNDIR": str(host.directory), "OVN_RUNDIR": str(host.directory)}
    command = [program("ansible-playbook"), "-i", "h1,", str(directory / "play.yml")]
    try:
        output = host.run("env", *(f"{key}={value}" for key, value in environment.items()), *command, check=False)
    finally:
        host.stop()
    assert (directory / "plan").exists(), output
    plan = yaml.safe_load((directory / "plan").read_text())
    assert (plan["chassis"], plan["types"], plan["said"]) == ("h1", ["vxlan"], False)
    assert plan["steps"]["problems"] == []
    assert any("vxlan" in step["types"] for step in plan["steps"].values() if isinstance(step, dict))
