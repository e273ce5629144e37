# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare Open vSwitch and ovn-controller of this host with the plan of the role ovn_controller. It only reads."""

from __future__ import annotations

import os
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from ..._base.diagnostic import Diagnostic
from ..._base.errors import Conflict, TaskError
from ..._base.extra_vars import extra_vars_text
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.program.run import Run
from ..._base.text import few
from ..chassis import bridge_ports, bridges, controller_config, controller_options, ct_zone_range, offload, uplinks
from ..chassis.controller_keys import KEYS
from ..difference import Difference, DifferenceKind
from ..faults import controller_state, examination, uplink_findings
from ..ovs import controller_status, interfaces, snapshot
from ..ovs.host import open_vswitch, running_version

Settings = Mapping[str, Any]

_UPLINK_SERVICE = "ovn-uplinks"
_PHYSICAL_TYPES = ("", "system", "dpdk")  # of interfaces
_RECORDS = {key.record for key in KEYS}


class ChassisComparison(NamedTuple):
    """How a chassis differs from its settings. Problems forbid any change."""

    problems: list[str]
    differences: list[Difference]
    warnings: list[Diagnostic]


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
    differences: list[Difference] = []
    warnings: list[Diagnostic] = []
    version = running_version(run)
    try:
        with open_vswitch(params) as client:
            if tls and not running:
                problems += _overridden(client, tls)
            differences += _configuration(client, wanted, needed, running, version)
            offload_change = offload.plan(params["settings"], _other_config(client))
        differences += offload_change.differences()
        warnings += offload.warnings(params["settings"], offload_change)
        state = controller_state.read(run, params, tls)
        for problem in examination.problems(state):
            differences.append(Difference(DifferenceKind.FAULT, "ovn-controller", problem))
        warnings += controller_config.overrides(
            controller_options.desired(wanted, wanted["system_id"]), state.local.external_ids
        )
    except Conflict as e:
        problems.append(e.message)
    except TaskError as e:  # a new host has no Open vSwitch, and a stopped one starts
        differences.append(Difference(DifferenceKind.FAULT, "Open vSwitch", e.message))
    return ChassisComparison(problems, differences, warnings)


def removal_problems(params: Settings) -> list[str]:
    """Return a problem if workloads would lose their network with the integration bridge."""
    try:
        with open_vswitch(params) as client:
            local = controller_status.local_status(client)
    except TaskError:  # without Open vSwitch, the role removes no bridge
        return []
    ports = set()
    for interface in local.workloads:
        has_device = not interface["error"] and not interface["gone"]
        if has_device and controller_status.is_installed(interface):
            ports.add(interface["external_ids"]["iface-id"])
    if not ports:
        return []
    return [
        f"ovn_controller_state: the chassis is still used by {few(sorted(ports))}, which would lose their network. "
        "Move these workloads to other hosts first. "
        f"To remove the chassis anyway, add {extra_vars_text(ovn_remove_chassis_ports='true')}"
    ]


def uplink_service(run: Run, wanted: list[dict[str, Any]]) -> list[Difference]:
    """Return how the service ovn-uplinks differs from the planned uplinks."""
    report = uplink_findings.read(run)
    is_left_over = not wanted and os.path.exists(uplinks.DIRECTORY)
    if report["error"] or report["uplinks"] != wanted or is_left_over:
        return [Difference(DifferenceKind.UPLINK_SETTINGS, _UPLINK_SERVICE)]
    return [
        Difference(DifferenceKind.UPLINK_STATE, _UPLINK_SERVICE, step["text"])
        for step in report["differences"]
        if step["action"] and not step["harmless"]
    ]


def features(settings: Settings, plan: Mapping[str, Any], differences: Iterable[Difference]) -> list[str]:
    """Return the optional task files that the role has to run."""
    names = []
    if plan["dpdk"]:
        names.append("dpdk")
    has_offload_settings = settings.get("hardware_offload") is not None or settings.get("tc_policy")
    kinds = {difference.kind for difference in differences}
    if has_offload_settings or kinds & {DifferenceKind.OFFLOAD_KEY, DifferenceKind.OFFLOAD_RESTART}:
        names.append("offload")
    if plan["uplinks"]:
        names.append("uplinks")
    return names


def _other_config(client: Client) -> dict[str, str]:
    root = client.select(Select("Open_vSwitch", (), ("other_config",)))[0][0]
    return dict(client.schema.column("Open_vSwitch", "other_config").to_native(root["other_config"]))


def _configuration(
    client: Client, wanted: Mapping[str, Any], needed: Mapping[str, str], running: bool, version: str
) -> list[Difference]:
    """Return the keys and bridges that the role would change.

    :raises Conflict: the running chassis refuses the change.
    """
    wanted_bridges = controller_options.validate(wanted["bridges"])
    now = bridges.read(client, wanted_bridges)
    interface_names = []
    for bridge in wanted_bridges:
        interface_names += bridge["interfaces"]
        if bridge.get("prune"):
            _refuse_uplink(bridge, now, needed)
    defaults = ct_zone_range.default_keys(client, now, wanted, version)
    attempt = controller_config.attempt(wanted, wanted_bridges, now, running, defaults)
    differences = []
    if attempt.operations:
        for part in ("external_ids", "bridges"):
            differences += _changed_settings(attempt.before[part], attempt.after[part])
        if not differences:
            differences.append(Difference(DifferenceKind.OTHER_SETTINGS))
    for name in interfaces.down(interfaces.read(client, interface_names)):
        differences.append(Difference(DifferenceKind.INTERFACE_DOWN, name))
    return differences


def _changed_settings(before: Mapping[str, Any], after: Mapping[str, Any]) -> list[Difference]:
    differences = []
    for name in sorted({*before, *after}):
        old = before.get(name)
        new = after.get(name)
        if old == new or name in _RECORDS:
            continue
        if old is None and name == "ovn-cms-options":  # it is only set for unusual values, such as another MTU
            differences.append(Difference(DifferenceKind.SETTING_VALUE, name, f"to {new}"))
        elif old is None:
            differences.append(Difference(DifferenceKind.SETTING_MISSING, name))
        elif new is None:
            differences.append(Difference(DifferenceKind.SETTING_UNWANTED, name))
        else:
            differences.append(Difference(DifferenceKind.SETTING_VALUE, name, f"from {old} to {new}"))
    return differences


def _refuse_uplink(bridge: Mapping[str, Any], now: snapshot.OvsSnapshot, needed: Mapping[str, str]) -> None:
    """Refuse a change of the uplink that can cut off the host, or that joins two physical networks."""
    name = bridge["name"]
    ports = now.ports_of.get(name, [])
    changes = bridge_ports.compare(bridge, now)
    gets_new_uplink = uplinks.ends(name).port in changes.new or uplinks.bond(name) in changes.new
    if gets_new_uplink or changes.removed or list(bridge_ports.change_bond(bridge, changes)):
        _refuse_needed_interfaces(name, ports, needed)
    if gets_new_uplink:
        _refuse_second_uplink(name, [port for port in ports if port not in changes.removed])


def _refuse_needed_interfaces(bridge: str, ports: Iterable[snapshot.Row], needed: Mapping[str, str]) -> None:
    for port in ports:
        for interface in port["members"]:
            if interface in needed:
                raise Conflict(
                    f"{bridge} has {needed[interface]}, so another uplink could cut off the host. "
                    "Keep its interfaces and bond.",
                    option="ovn_controller_bridge_mappings",
                )


def _refuse_second_uplink(bridge: str, staying_ports: Iterable[snapshot.Row]) -> None:
    for port in staying_ports:
        if any(interface["type"] in _PHYSICAL_TYPES for interface in port["members"].values()):
            raise Conflict(
                f"{bridge} has the port {port['name']}, which the role has no record of adding. "
                f"A second uplink could form a loop. Remove the port (ovs-vsctl del-port {bridge} {port['name']}), "
                "or name another bridge.",
                option="ovn_controller_bridge_mappings",
            )


def _overridden(client: Client, tls: Tls) -> list[str]:
    """Return a problem if the table SSL has other files, which ovn-controller would prefer.

    A running chassis may depend on them.
    """
    columns = ("private_key", "certificate", "ca_cert")
    rows = client.select(Select("SSL", (), columns))[0]
    if not rows:
        return []
    files = [rows[0][column] for column in columns]
    if files == list(tls):
        return []
    return [
        f"ovn_controller_tls_certificate: ovn-controller would use {', '.join(files)} instead, "
        "since the Open vSwitch table SSL has these files. Remove them there (ovs-vsctl del-ssl), "
        "or set ovn_controller_tls_private_key, _certificate and _ca_cert to them."
    ]
