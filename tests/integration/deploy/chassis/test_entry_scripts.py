# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry scripts of the underlay and the uplinks, in private namespaces."""

from __future__ import annotations

import json
import sys

from ansible_collections.northbound.ovn.tests.support.container_host import ENTRY_SCRIPTS, FILES
from ansible_collections.northbound.ovn.tests.support.process import run

INSTALL = """
mount -t sysfs sysfs /sys
mount -t tmpfs tmpfs /run
for name in ovn-underlay.py uplinks.py; do sed "s|/usr/local/libexec/ovn|$2|" "$3/$name.j2" >/run/$name; done
python=$1
"""


def isolated(script: str) -> str:
    unshare = ("unshare", "--user", "--map-root-user", "--net", "--mount")
    return run(*unshare, "sh", "-ec", INSTALL + script, "sh", sys.executable, FILES, ENTRY_SCRIPTS)


def test_underlay_moves_to_the_bridge_and_back() -> None:
    script = """
        mount -t tmpfs tmpfs /var/lib
        ip link add name eth0 up type veth peer name br-phy
        ip address add 192.0.2.21/24 dev eth0
        ip route add default via 192.0.2.1
        for action in up down; do
            "$python" -B /run/ovn-underlay.py $action br-phy eth0
            ip -json route show default
        done
    """
    assert [json.loads(line)[0]["dev"] for line in isolated(script).splitlines()] == ["br-phy", "eth0"]


def test_uplinks_are_configured_beside_the_script() -> None:
    pair = {"network": "public", "port": "up-ex", "device": "veth-ex", "datapath": "netdev", "mac": "fe:ff:ff:ff:ff:ff"}
    uplinks = [{**pair, "linux_bridge": "br0"}]
    script = f"""
        echo '{json.dumps(uplinks)}' >/run/uplinks.json
        ip link add name br0 up type bridge
        ip address add 192.0.2.21/24 dev br0
        "$python" -B /run/uplinks.py apply >/dev/null
        "$python" -B /run/uplinks.py check
    """
    report = json.loads(isolated(script))
    assert report["uplinks"] == uplinks
    assert [difference for difference in report["differences"] if difference["action"]] == []
