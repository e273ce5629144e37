# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of the playbook `deploy`."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import and_more, few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.mtu import recorded_underlay

from .answers import playbook_command, stopped_lines

_SHOWN = 8  # differences


class DeployRun(NamedTuple):
    """What Ansible knows at the end of a run.

    :param failures: by host, the result of its failed task; empty if there is none.
    :param central: the result of the `central_differences` plan, and `chassis` that of `chassis_differences`.
    :param gateways: the result of the `chassis_info` module.
    :param chassis_names: those of all chassis in the inventory.
    :param has_all_steps: False with --tags.
    :param has_optional_roles: whether the site has roles that run without a comparison.
    """

    hosts: Sequence[str]
    is_check: bool
    has_all_steps: bool
    has_optional_roles: bool
    failures: Mapping[str, Mapping[str, Any]] = {}
    central: Mapping[str, Any] = {}
    chassis: Mapping[str, Any] = {}
    gateways: Mapping[str, Any] = {}
    has_copied_ca: bool = False
    chassis_names: Sequence[str] = ()


def deploy_answer(given: Mapping[str, Any]) -> list[str]:
    """Return the verdict, what has differed or failed, and the next step."""
    run = DeployRun(**given)
    if run.failures:
        return list(_failures(run.failures))

    if run.central.get("first") and not run.is_check:
        return [
            f"OVN is deployed on {few(run.hosts)}.",
            *_work_left(run),
            f"Next: {playbook_command('health')}",
            "Then describe a network: docs/guides/define-a-network.md in the directory of the collection shows how.",
        ]

    central, chassis = run.central, run.chassis
    differs = any([central.get("deploy"), central.get("firewall"), chassis.get("chassis"), chassis.get("firewall")])
    differences = [*central.get("notes", []), *chassis.get("notes", [])]
    if run.has_copied_ca:
        differs = True
        differences.append("a central host had no current copy of the CA")
    return [
        _verdict(run, differs),
        *_shortened(differences),
        *_work_left(run),
        *_other_chassis(run),
        *_next_step(run, differs),
    ]


def _failures(results: Mapping[str, Mapping[str, Any]]) -> Iterator[str]:
    yield f"The run has failed on {few(results)}, and completed on the other hosts."
    if any(results.values()):
        yield from stopped_lines(results)
    if without_result := [host for host in results if not results[host]]:
        yield f"{few(without_result)}: unreachable, or a task has failed. The lines with 'fatal' above have the reason."
    yield "Next: correct this, and run the same command again."


def _verdict(run: DeployRun, differs: bool) -> str:
    hosts = few(run.hosts)
    is_wholly_compared = run.has_all_steps and not run.has_optional_roles
    if is_wholly_compared and not differs:
        return f"OVN is up to date on {hosts}. Nothing was changed."
    if run.is_check:
        return "This was a check, and nothing was changed. The recap counts the changes that a run would make."
    if not run.has_all_steps:
        return f"The steps with the given tags have run on {hosts}."
    return f"OVN is up to date on {hosts}. The recap counts the changes."


def _shortened(differences: Sequence[str]) -> Iterator[str]:
    if differences:
        yield "Before the run:"
    yield from (f"  {line}" for line in differences[:_SHOWN])
    if len(differences) > _SHOWN:
        yield f"  {and_more(len(differences) - _SHOWN)}, which are listed above"


def _work_left(run: DeployRun) -> Iterator[str]:
    gateways = run.gateways
    if gateways and "single_gateways" not in gateways:
        yield "It is unknown whether each router has a standby gateway: the central host did not answer."
    elif single := gateways.get("single_gateways"):
        routers = sorted({port["router"] for port in single})
        available = sorted({name for port in single for name in port["available"]})
        yield f"These routers have one gateway, and do not use {few(available)} as a standby: {few(routers)}."
        yield f"Run their network tasks again, or for the networks of a repository: {playbook_command('apply')}"


def _other_chassis(run: DeployRun) -> Iterator[str]:
    """Name the chassis that limit the MTU of the site, and those that the inventory lacks."""
    chassis = [entry for entry in run.gateways.get("chassis", ()) if not entry["is_remote"] and not entry["is_vtep"]]
    underlays = {entry["name"]: recorded_underlay(entry["cms_options"]) for entry in chassis}
    if len(set(underlays.values())) > 1:
        smallest = min(underlays.values())
        names = few([name for name, mtu in underlays.items() if mtu == smallest])
        yield (
            f"The underlay of {names} has an MTU of only {smallest}, against {max(underlays.values())} elsewhere. "
            "This limits the MTU of all subnets. Raise it, and run deploy again, before you apply a network."
        )
    if missing := sorted(underlays.keys() - set(run.chassis_names)):
        yield f"The site has chassis that the inventory lacks: {few(missing)}. Update the inventory, or remove them."


def _next_step(run: DeployRun, differs: bool) -> Iterator[str]:
    if differs and run.is_check:
        yield "Next: run the same command without --check."
    elif differs:
        yield f"Next: {playbook_command('health')}"
