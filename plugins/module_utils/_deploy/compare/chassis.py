# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare Open vSwitch and ovn-controller of this host with the plan of the role ovn_controller. It only reads."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from ..._base.errors import Conflict, OvsdbError
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.program.run import Run
from ..chassis import bridge_ports, controller_config, controller_options, ct_zone_range, uplinks
from ..chassis import bridges as _bridges
from ..chassis import offload as _offload
from ..faults import controller_state
from ..ovs import interfaces, snapshot
from ..ovs.host import open_vswitch, running_version

Settings = Mapping[str, Any]


class ChassisComparison(NamedTuple):
    """How a chassis differs from its settings. Problems forbid any change."""

    problems: list[str]
    differences: list[str]
    warnings: list[str]


def options(settings: Settings, plan: Mapping[str, Any]) -> dict[str, Any]:
    """Return the options of the module chassis, as the role sets them."""
    return {
        "state": "present",
        "system_id": settings["system_id"],
        "remotes": settings["sb_remotes"],
        "encap_types": settings["encap_types"],
        "keep_encap_types": settings["keep_encap_types"],
        "bridge_datapath_type": settings["datapath"],
        "external_ids": settings["external_ids"],
        "keep_others": True,
        # The userspace datapath has a connection tracking table of its own.
        "default_ct_zone_range": ct_zone_range.DEFAULT_RANGE if settings["datapath"] == "system" else None,
        **{name: plan[name] for name in ("encap_ips", "bridge_mappings", "cms_options", "bridges")},
    }


def compare(
    run: Run, params: Settings, wanted: Mapping[str, Any], needed: Mapping[str, str], tls: Tls | None, running: bool
) -> ChassisComparison:
    """Compare Open vSwitch and ovn-controller with the settings.

    :param params: `db`, `timeout` and `settings`.
    :param wanted: the options of the module chassis.
    :param needed: the interfaces that the host needs for its own connections, each with the reason.
    :param running: whether ovn-controller runs.
    """
    problems: list[str] = []
    differences: list[str] = []
    warnings: list[str] = []
    version = running_version(run)
    try:
        with open_vswitch(params) as client:
            problems += _overridden(client, tls) if tls and not running else []
            differences += _configuration(client, wanted, needed, running, version)
            offload = _offload.plan(params["settings"], _other_config(client))
        differences += offload.differences()
        warnings += _offload.warnings(params["settings"], offload)
        status = controller_state.read(run, params, tls, version.rpartition(".")[0])
        differences += controller_state.problems(status)
        warnings += controller_config.overrides(
            controller_options.desired(wanted, wanted["system_id"]), status["external_ids"]
        )
    except Conflict as e:
        problems.append(e.message)
    except OvsdbError as e:  # a new host has no Open vSwitch, and a stopped one starts
        differences.append(e.message)
    return ChassisComparison(problems, differences, warnings)


def _other_config(client: Client) -> dict[str, str]:
    root = client.select(Select("Open_vSwitch", (), ("other_config",)))[0][0]
    return dict(client.schema.column("Open_vSwitch", "other_config").to_native(root["other_config"]))


def _configuration(
    client: Client, wanted: Mapping[str, Any], needed: Mapping[str, str], running: bool, version: str
) -> list[str]:
    """Return the keys and bridges that the role would change.

    :raises Conflict: the running chassis refuses the change.
    """
    bridges = controller_options.validate(wanted["bridges"])
    now = _bridges.read(client, bridges)
    for bridge in (bridge for bridge in bridges if bridge.get("prune")):
        _refuse_uplink(bridge, now, needed)
    attempt = controller_config.attempt(
        wanted, bridges, now, running, ct_zone_range.default_keys(client, now, wanted, version)
    )
    changed = [
        _change(name, attempt.before[part].get(name), attempt.after[part].get(name))
        for part in ("external_ids", "bridges")
        for name in sorted({*attempt.before[part], *attempt.after[part]})
        if attempt.before[part].get(name) != attempt.after[part].get(name)
    ]
    names = [name for bridge in bridges for name in bridge["interfaces"]]
    down = [f"{name} is down" for name in interfaces.down(interfaces.read(client, names))]
    return (changed or ["the Open vSwitch configuration changes"] if attempt.operations else []) + down


def _change(name: str, before: object, after: object) -> str:
    if before is None or after is None:
        return f"{name} is {'missing' if before is None else 'no longer wanted'}"
    return f"{name} changes from {before} to {after}"


def _refuse_uplink(bridge: Mapping[str, Any], now: snapshot.OvsSnapshot, needed: Mapping[str, str]) -> None:
    """Refuse a change of the uplink that can cut off the host, or that joins two physical networks."""
    name, ports = bridge["name"], bridge_ports.compare(bridge, now)
    is_new = bool(ports.new.keys() & {uplinks.ends(name)[0], uplinks.bond(name)})
    own = [needed[one] for port in now.ports_of.get(name, []) for one in port["members"] if one in needed]
    if own and (is_new or ports.removed or [*bridge_ports.change_bond(bridge, ports)]):
        raise Conflict(
            f"{name} has {own[0]}, so another uplink could cut off the host. Keep its interfaces and bond.",
            option="ovn_controller_bridge_mappings",
        )
    for port in now.ports_of.get(name, []) if is_new else ():
        if port not in ports.removed and any(one["type"] in ("", "system", "dpdk") for one in port["members"].values()):
            raise Conflict(
                (
                    f"{name} has the port {port['name']}, which the role has no record of adding. "
                    f"A second uplink could form a loop. Remove the port (ovs-vsctl del-port {name} {port['name']}), "
                    "or name another bridge."
                ),
                option="ovn_controller_bridge_mappings",
            )


def _overridden(client: Client, tls: Tls) -> list[str]:
    """Return a problem if the table SSL has other files, which ovn-controller would prefer.

    A running chassis may depend on them.
    """
    rows = client.select(Select("SSL", (), ("private_key", "certificate", "ca_cert")))[0]
    files = [rows[0][name] for name in ("private_key", "certificate", "ca_cert")] if rows else []
    if not files or files == list(tls):
        return []
    return [
        f"ovn_controller_tls_certificate: ovn-controller would use {', '.join(files)} instead, "
        "since the Open vSwitch table SSL has these files. Remove them there (ovs-vsctl del-ssl), "
        "or set ovn_controller_tls_private_key, _certificate and _ca_cert to them."
    ]
