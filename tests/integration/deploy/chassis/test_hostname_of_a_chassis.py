# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role ovn_controller corrects the hostname of a chassis in the Southbound, but gives no chassis the hostname of
another one.
"""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.isolated_chassis import IsolatedChassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible
from ansible_collections.northbound.ovn.tests.support.programs import program
from ansible_collections.northbound.ovn.tests.support.timeouts import EXPIRING_TIMEOUT


def _verify(host: IsolatedChassis, sb: Ovsdb) -> str:
    """Run the last step of the role, with which a host of the group ovn_central corrects the Southbound."""
    play: dict[str, Any] = {
        "hosts": "h1",
        "gather_facts": False,
        "vars": {
            "ansible_connection": "local",
            "ansible_python_interpreter": "{{ ansible_playbook_python }}",
            "ovn_tls": False,
            "ovn_controller_sb_remotes": [],
        },
        "module_defaults": {"northbound.ovn.controller_info": {"timeout": EXPIRING_TIMEOUT, "db": host.ovs.unix}},
        "tasks": [{"ansible.builtin.include_role": {"name": "northbound.ovn.ovn_controller", "tasks_from": "verify"}}],
    }
    (host.directory / "play.yml").write_text(yaml.safe_dump([play]))
    (host.directory / "hosts.yml").write_text(
        yaml.safe_dump(
            {"ovn_central": {"hosts": {"c1": {"ansible_connection": "local"}}}, "all": {"hosts": {"h1": {}}}}
        )
    )
    environment = {
        **ansible(host.directory),
        "OVS_RUNDIR": str(host.directory),
        "OVN_RUNDIR": str(host.directory),
        "OVN_SB_DB": sb.unix,
    }
    return host.run(
        "env",
        *(f"{k}={v}" for k, v in environment.items()),
        program("ansible-playbook"),
        "-i",
        f"{host.directory}/hosts.yml",
        f"{host.directory}/play.yml",
        check=False,
    )


@pytest.mark.slow
def test_no_chassis_takes_the_hostname_of_another_one(directory: Path, sb: Ovsdb) -> None:
    host = IsolatedChassis(directory, sb, "h1")

    def hostname() -> str:
        return next(str(row["hostname"]) for row in sb.rows("Chassis") if row["name"] == "h1")

    try:
        assert host.module("controller_info", {"wait": True})["problems"] == []
        # It corrects the hostname at once, unless role-based access control denies it.
        host.run("ovn-appctl", "-t", str(next(host.directory.glob("ovn-controller.*.ctl"))), "debug/pause")
        before = hostname()
        host.ovs.ctl("set", "Open_vSwitch", ".", "external_ids:hostname=web.example")
        sb.ctl("chassis-add", "h2", "geneve", "127.0.0.2", "--", "set", "Chassis", "h2", "hostname=web.example")
        output = _verify(host, sb)
        assert 'which the Southbound has for the chassis "h2"' in output, output
        assert hostname() == before
    finally:
        host.stop()
