# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the connection tracking zones of OVN apart from those of the host's firewall, which shares one table with the
kernel datapath.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Client, Select, guard
from ..ovs.controller_status import integration_bridge
from ..ovs.snapshot import OvsSnapshot
from .controller_keys import BY_KEY

RANGE_KEY = BY_KEY["ct-zone-range"]
# Firewalls count their zones from 1, as Proxmox VE does, or take some of the last ones.
DEFAULT_RANGE = "10000-59999"
_ZONE_PREFIX = "ct-zone-"  # of the keys in which ovn-controller stores its zones in the integration bridge


def default_keys(client: Client, now: OvsSnapshot, params: Mapping[str, Any], version: str) -> dict[str, str]:
    """Return the key for the option `default_ct_zone_range` of the module chassis, if setting it loses no connection.

    ovn-controller replaces each zone outside a new range by an empty one. A release that does not read the key would do
    so after its upgrade.

    :param now: gets a guard, so that the transaction fails if ovn-controller assigns a zone meanwhile.
    :param version: the version of OVN on this host, empty if it has none.
    :raises InvalidValue: the range is not valid.
    """
    if not params.get("default_ct_zone_range"):
        return {}
    try:
        zone_range = RANGE_KEY.canonical(params["default_ct_zone_range"])
    except ValueError as e:
        raise InvalidValue(
            str(e),
            option="default_ct_zone_range",
            table="Open_vSwitch",
            column="external_ids",
            object="default_ct_zone_range",
        ) from e
    current = now.root["external_ids"]
    if params["state"] == "absent" or RANGE_KEY.key in current:
        return {}
    if not version or not RANGE_KEY.read_by(version):
        return {}
    select = Select("Bridge", (("name", "==", integration_bridge(current)),), ("external_ids",))
    bridges = client.select(select)[0]
    first, last = (int(number) for number in zone_range.split("-"))
    for bridge in bridges:
        for zone in _zones(client.schema.column("Bridge", "external_ids").to_native(bridge["external_ids"])):
            if not first <= zone <= last:
                return {}
    now.guards.append(guard(select, bridges))
    return {RANGE_KEY.key: zone_range}


def _zones(external_ids: Mapping[str, str]) -> list[int]:
    return [int(value) for key, value in external_ids.items() if key.startswith(_ZONE_PREFIX) and value.isdecimal()]
