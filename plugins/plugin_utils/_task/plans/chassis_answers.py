# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answers of the playbooks that operate chassis. `run` has the fields of `OperationRun`."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.extra_vars import extra_vars
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.answers import playbook_command
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.plans.operation import (
    WITHOUT_CHECK,
    OperationRun,
    Result,
    departure_steps,
    health_step,
    listed,
)


def drain_answer(run: Result, pattern: str, drained: Result, bindings: Sequence[Result]) -> list[str]:
    """Tell where the gateways are, and which workloads remain.

    :param pattern: `ovn_host`.
    :param drained: the result of chassis_drain.
    :param bindings: the result of port_binding_info for each drained chassis.
    """
    operation = OperationRun(**run)
    chassis = listed(result["item"] for result in bindings)
    steps = [f"After the maintenance: {playbook_command('undrain_chassis', *extra_vars(ovn_host=pattern))}"]
    backends = drained.get("backends", {})
    if not drained["gateways"] and "drained" not in backends.values():
        verdict = f"{chassis}: no gateway to drain. Nothing was changed."
        steps = []
    elif not drained["changed"]:
        verdict = f"{chassis}: already drained. Nothing was changed."
    elif operation.check:
        verdict = f"{chassis}: would be drained."
        steps = [WITHOUT_CHECK]
    else:
        verdict = f"{chassis}: drained."
    lines = [verdict, *_carrier_lines(drained["carriers"])]
    for result in bindings:
        ports = {port["logical_port"] for port in result["ports"]}
        workloads = sorted(ports.difference(drained["carriers"]))
        if workloads:
            lines.append(f"Workloads on {result['item']}, which only their manager can move: {', '.join(workloads)}")
    return [*lines, *_backend_lines(pattern, backends), *steps]


def _backend_lines(pattern: str, backends: Mapping[str, str]) -> list[str]:
    lines = []
    if drained := [port for port, state in backends.items() if state == "drained"]:
        lines.append(f"Drained backends, which get no new connections: {listed(drained)}")
    if serving := [port for port, state in backends.items() if state == "serving"]:
        command = playbook_command("drain_chassis", *extra_vars(ovn_host=pattern, ovn_drain_chassis_backends="true"))
        lines.append(f"Load balancers still use {listed(serving)}. To drain them too: {command}")
    return lines


def undrain_answer(run: Result, chassis: Sequence[str], undrained: Result) -> list[str]:
    """Tell where the gateways are, by the result of chassis_drain."""
    carriers = _carrier_lines(undrained["carriers"])
    if undrained.get("backends"):
        carriers.append(
            f"Backends that serve again once they pass their health checks: {listed(undrained['backends'])}"
        )
    if not undrained["changed"]:
        return [f"{listed(chassis)}: was not drained. Nothing was changed.", *carriers]
    if OperationRun(**run).check:
        return [f"{listed(chassis)}: would be undrained.", *carriers, WITHOUT_CHECK]
    return [f"{listed(chassis)}: undrained.", *carriers, health_step()]


def _carrier_lines(carriers: Mapping[str, Optional[str]]) -> list[str]:
    ports_by_chassis: dict[str, list[str]] = {}
    for port, chassis in sorted(carriers.items()):
        ports_by_chassis.setdefault(chassis or "no chassis", []).append(port.removeprefix("cr-"))
    return [f"Gateways now on {chassis}: {listed(ports)}" for chassis, ports in ports_by_chassis.items()]


def chassis_removal_answer(
    run: Result,
    hosts: Sequence[str],
    groups: Mapping[str, Sequence[str]],
    registered: Result,
    lock_outs: Sequence[str],
    keeping_access: Sequence[str],
) -> list[str]:
    """Tell which chassis are removed, and what is left to do.

    :param registered: the result of chassis_info before the removal.
    :param lock_outs: the lines of `lock_out_report`.
    :param keeping_access: the hosts that need their certificates for another group.
    """
    operation = OperationRun(**run)
    if operation.failed:
        return operation.incomplete("The removal")
    lines = []
    if registered["chassis"]:
        verb = "would be removed" if operation.check else "removed"
        lines.append(f"{listed(row['name'] for row in registered['chassis'])}: {verb} from the site.")
    if registered["missing"]:
        lines.append(f"{listed(registered['missing'])}: the site has no chassis of this name.")
    unreached = [host for host in hosts if host in groups.get("ovn_remove_gone", ())]
    if unreached:
        lines.append(f"{listed(unreached)}: unreachable. Stop ovn-controller there if the host returns.")
    if operation.check:
        return [*lines, WITHOUT_CHECK]
    lines += lock_outs
    if keeping_access:
        lines.append(f"The certificates of {listed(keeping_access)} stay valid, because another OVN group needs them.")
    lines += departure_steps([host for host in hosts if host in groups.get("ovn_chassis", ())], "ovn_chassis")
    return [*lines, health_step()]


def encap_answer(run: Result, encaps: Sequence[Result]) -> list[str]:
    """Name the tunnel types, by `ovn_controller_encap` of each chassis."""
    operation = OperationRun(**run)
    if operation.failed:
        return operation.incomplete("The migration")
    types = list(encaps[0]["types"])
    verb = "would use" if operation.check else "use"
    lines = [f"The tunnels of {listed(encap['chassis'] for encap in encaps)} {verb} {' and '.join(types)}."]
    if not operation.check and not all(encap["said"] for encap in encaps):
        lines.append(f"Write ovn_controller_encap_types: {json.dumps(types)} into the inventory.")
        lines.append("Until then, deploy refuses these chassis, because it would undo the migration.")
    return [*lines, *operation.closing()]
