# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The MTU that the module network derives from the chassis of a site."""

from __future__ import annotations

from contextlib import closing

from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.allocation.chassis import (
    read_chassis,
    tunnel_mtu,
)
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks, add_site, team
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb

# The tunnel, the recorded MTU of the underlay, and the MTU of workloads without and with IPsec.
CHASSIS = {
    "plain": ("geneve", "192.0.2.1", None, 1442, 1400),
    "provider": ("geneve", "192.0.2.2", "1400", 1342, 1300),
    "unaligned": ("vxlan", "2001:db8::3", "1450", 1380, 1336),
    "jumbo": ("geneve", "192.0.2.4", "9000", 1500, 1500),
    "nonsense": ("geneve", "192.0.2.5", "-1", 1442, 1400),
}


def test_mtu(sb: Ovsdb) -> None:
    for name, (kind, ip, underlay, *_mtus) in CHASSIS.items():
        options = "enable-chassis-as-gw" + (f",northbound.ovn:underlay_mtu={underlay}" if underlay else "")
        sb.ctl("chassis-add", name, kind, ip, "--", "set", "Chassis", name, f'other_config:ovn-cms-options="{options}"')
    for ipsec, column in (("false", 3), ("true", 4)):
        sb.ctl("set", "SB_Global", ".", f"ipsec={ipsec}")
        with closing(sb.client()) as client:
            found = read_chassis(client)
        assert {one.name: tunnel_mtu([one]) for one in found} == {name: row[column] for name, row in CHASSIS.items()}
        assert tunnel_mtu(found) == CHASSIS["provider"][column]


def test_chassis_that_limits_the_mtu_is_named(nb: Ovsdb, sb: Ovsdb) -> None:
    add_site(sb)
    site = Networks(nb, sb)
    site.apply(team("red"))
    sb.ctl("set", "Chassis", "elsewhere", 'other_config:ovn-cms-options="northbound.ovn:underlay_mtu=1400"')
    cause = "the tunnels of elsewhere leave only 1342"
    site.apply(team("red"), check=True, warns=f"its MTU drops from 1442, because {cause}")
    site.apply(team("red", subnets={"main": {"cidr": "10.1.0.0/24", "mtu": 1442}}), warns=f"is 1442, but {cause}")
    site.apply(team("red", subnets={"main": {"cidr": "10.1.0.0/24", "mtu": 1342}}))
