# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the chassis from the Southbound, with their tunnels, gateway ports and sync state.

All data comes from one transaction. Of Port_Binding, the server selects only the gateway ports. With 1000 chassis and
100,000 port bindings, this takes 0.3 s of CPU time, server and client together. Counting the ports also
transfers two uuids for each port and takes 1.2 s, so it is optional.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from itertools import chain
from typing import Any, NamedTuple, Optional

from ..._base.ovsdb.client import MANY, Client, Select
from ..sentinels import IS_NO_SENTINEL
from .gateway_networks import gateway_networks
from .learned_routes import PERMISSIONS, permitted
from .read import (
    GLOBAL,
    HA_CHASSIS,
    HA_GROUPS,
    PRIVATE,
    Progress,
    Row,
    all_rows,
    by_uuid,
    candidates,
    items,
    native_rows,
    of_uuid,
    pairs,
    where,
)

CHASSIS = Select(
    "Chassis",
    (),
    ("_uuid", "name", "hostname", "encaps", "transport_zones", "vtep_logical_switches", "external_ids", "other_config"),
)
ENCAPS = Select("Encap", (), ("_uuid", "type", "ip", "options"))
REDIRECTS = Select(
    "Port_Binding",
    (("type", "==", "chassisredirect"),),
    ("_uuid", "logical_port", "type", "chassis", "ha_chassis_group"),
)
L3_GATEWAYS = Select(
    "Port_Binding", (("type", "==", "l3gateway"),), ("_uuid", "logical_port", "type", "chassis", "options")
)
# Identical rows of a select's result are returned only once, so a count needs _uuid as well.
BOUND = Select("Port_Binding", (("chassis", "!=", ["set", []]), IS_NO_SENTINEL), ("_uuid", "chassis"))
ADDITIONAL = Select("Port_Binding", (("additional_chassis", "!=", ["set", []]),), ("_uuid", "additional_chassis"))

# Keys of Chassis.other_config that are not features of ovn-controller, but copies of its settings and the type of the
# chassis.
SETTINGS = {
    "datapath-type",
    "iface-types",
    "is-interconn",
    "is-remote",
    "is-vtep",
    "ovn-bridge-mappings",
    "ovn-chassis-mac-mappings",
    "ovn-cms-options",
    "ovn-enable-lflow-cache",
    "ovn-evpn-local-ip",
    "ovn-evpn-vxlan-ports",
    "ovn-limit-lflow-cache",
    "ovn-memlimit-lflow-cache-kb",
    "ovn-monitor-all",
    "ovn-trim-limit-lflow-cache",
    "ovn-trim-timeout-ms",
    "ovn-trim-wmark-perc-lflow-cache",
}


class _Rows(NamedTuple):
    """The rows of one transaction. `bindings` has the ports to count."""

    sb_global: list[Row]
    private: list[Row]
    encaps: list[Row]
    groups: list[Row]
    members: list[Row]
    redirects: list[Row]
    l3_gateways: list[Row]
    permissions: list[Row]
    chassis: list[Row]
    bindings: list[Row]


def chassis_info(client: Client, names: Optional[list[str]] = None, count_ports: bool = False) -> dict[str, Any]:
    """Return the chassis, sorted by name, and the sync state of ovn-northd.

    :param names: return only these; names that do not exist are returned in `missing`.
    :param count_ports: count the ports that are bound to each chassis.
    """
    wanted = None if names is None else set(names)
    rows = _read(client, wanted, count_ports)
    progress = Progress.of(rows.sb_global, rows.private)
    tunnels = by_uuid(rows.encaps)
    gateways = _gateways(rows)
    port_counts = _count(rows.bindings)

    results = []
    for row in sorted(rows.chassis, key=lambda row: str(row["name"])):
        result = _shown(row, tunnels, progress, gateways)
        result["ports"] = port_counts[row["_uuid"]] if count_ports else None
        results.append(result)

    missing: set[str] = set()
    stale = {row["name"] for row in rows.private if not row["chassis"]}
    if wanted is not None:
        missing = wanted - {row["name"] for row in rows.chassis}
        stale &= wanted
    return {
        "chassis": results,
        "missing": sorted(missing),
        "stale": sorted(stale),
        "gateway_networks": gateway_networks(client, rows.redirects + rows.l3_gateways),
        "nb_cfg": progress.nb_cfg,
        "northd_version": progress.northd_version,
        "learned_routes": permitted(client.schema, rows.permissions),
    }


def _read(client: Client, wanted: Optional[set[str]], count_ports: bool) -> _Rows:
    """Read the wanted chassis, or all, and everything about them in one transaction."""
    of_chassis, of_ports = _selects(client, wanted, count_ports)
    shared = [GLOBAL, PRIVATE, ENCAPS, HA_GROUPS, HA_CHASSIS, REDIRECTS, L3_GATEWAYS, PERMISSIONS]
    results = iter(native_rows(client, *shared, *of_chassis, *of_ports))
    rows = _Rows(
        sb_global=next(results),
        private=next(results),
        encaps=next(results),
        groups=next(results),
        members=next(results),
        redirects=next(results),
        l3_gateways=next(results),
        permissions=next(results),
        chassis=[],
        bindings=[],
    )
    for _select in of_chassis:
        rows.chassis.extend(row for row in next(results) if wanted is None or row["name"] in wanted)
    rows.bindings.extend(chain.from_iterable(results))
    return rows


def _selects(client: Client, wanted: Optional[set[str]], count_ports: bool) -> tuple[list[Select], list[Select]]:
    """Return the selects for the chassis, and those for the ports to count."""
    if wanted is None or len(wanted) > MANY:
        of_ports = [BOUND, ADDITIONAL] if count_ports else []
        return [CHASSIS], of_ports
    if not count_ports:
        return [where(CHASSIS, "name", name) for name in sorted(wanted)], []

    # Ports refer to their chassis by uuid.
    lookups = [where(Select("Chassis", (), ("_uuid",)), "name", name) for name in sorted(wanted)]
    uuids = [row["_uuid"] for row in all_rows(client, *lookups)]
    of_ports = [BOUND._replace(where=(("chassis", "==", ["uuid", uuid]), IS_NO_SENTINEL)) for uuid in uuids]
    return [of_uuid(CHASSIS, uuid) for uuid in uuids], [*of_ports, ADDITIONAL]


def _count(bindings: Iterable[Row]) -> Counter[str]:
    """Count the ports of each chassis, which is their main or an additional chassis."""
    uuids = []
    for row in bindings:
        if "chassis" in row:
            uuids.append(row["chassis"])
        else:
            uuids += row["additional_chassis"]
    return Counter(uuids)


def _gateways(rows: _Rows) -> dict[str, list[Row]]:
    """Return the gateway ports that each chassis carries or can take over.

    The key is the uuid of the chassis, or its name if the port only names it.
    """
    groups = by_uuid(rows.groups)
    members = by_uuid(rows.members)
    gateways: dict[str, list[Row]] = {}
    for port in rows.redirects:
        group = groups.get(port["ha_chassis_group"] or "")
        group_name = None
        priorities: dict[str, Optional[int]] = {}
        if group:
            group_name = group["name"]
            for candidate in candidates(group, members, {}):
                if candidate["chassis"]:
                    priorities[candidate["chassis"]] = candidate["priority"]
        if port["chassis"]:  # a chassis that was removed from the group is shown as long as it carries the port
            priorities.setdefault(port["chassis"], None)
        for uuid, priority in priorities.items():
            gateways.setdefault(uuid, []).append(_gateway(port, uuid == port["chassis"], priority, group_name))

    for port in rows.l3_gateways:
        requested = port["options"].get("l3gateway-chassis", "")
        gateways.setdefault(requested, []).append(_gateway(port, active=False))
        if port["chassis"]:
            gateways.setdefault(port["chassis"], []).append(_gateway(port, active=True))
    return gateways


def _gateway(port: Row, active: bool, priority: Optional[int] = None, group: Optional[str] = None) -> Row:
    return {
        "port": port["logical_port"],
        "type": port["type"],
        "active": active,
        "priority": priority,
        "ha_chassis_group": group,
    }


def _shown(row: Row, tunnels: dict[str, Row], progress: Progress, gateways: dict[str, list[Row]]) -> Row:
    """Return one chassis in the format of the module's result."""
    # old releases of ovn-controller write the settings to external_ids
    config = {**row["external_ids"], **row["other_config"]}
    reported = progress.reported.get(row["_uuid"], {})
    lag = progress.lag(row["_uuid"])
    encaps = [tunnels[uuid] for uuid in row["encaps"] if uuid in tunnels]
    gateway_ports = {port["port"]: port for port in gateways.get(row["name"], []) + gateways.get(row["_uuid"], [])}
    return {
        "name": row["name"],
        "uuid": row["_uuid"],
        "hostname": row["hostname"],
        "encaps": sorted((_encap(encap) for encap in encaps), key=lambda encap: (encap["type"], encap["ip"])),
        "transport_zones": row["transport_zones"],
        "datapath_type": config.get("datapath-type"),
        "iface_types": sorted(items(config.get("iface-types"))),
        "bridge_mappings": pairs(config.get("ovn-bridge-mappings")),
        "mac_mappings": pairs(config.get("ovn-chassis-mac-mappings")),
        "cms_options": items(config.get("ovn-cms-options")),
        "is_interconn": config.get("is-interconn") == "true",
        "is_remote": config.get("is-remote") == "true",
        "is_vtep": config.get("is-vtep") == "true",
        "vtep_logical_switches": row["vtep_logical_switches"],
        "features": sorted(
            key for key, value in row["other_config"].items() if value == "true" and key not in SETTINGS
        ),
        "external_ids": row["external_ids"],
        "nb_cfg": reported.get("nb_cfg"),
        "nb_cfg_timestamp": reported.get("nb_cfg_timestamp"),
        "lag": lag,
        "late": bool(lag),
        "gateway_ports": [gateway_ports[name] for name in sorted(gateway_ports)],
    }


def _encap(row: Row) -> Row:
    options = row["options"]
    return {
        "type": row["type"],
        "ip": row["ip"],
        "csum": options.get("csum") == "true" if "csum" in options else None,
        "options": options,
    }
