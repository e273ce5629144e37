# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What controller_info has found on the chassis of a path. The playbook health reports the same findings."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.tunnel_findings import wrong_address
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.vlans import UplinkVlans
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.fault import Code, Fault, Stops, Trait

from .options import ChassisNeeds, needs
from .path import PathInfo, PhysicalLink

# For these findings, explain reports a more general code.
_GENERAL_CODES = {
    Code.NO_UPLINK: Code.NO_LINK,
    Code.UPLINK_DOWN: Code.NO_LINK,
    Code.NO_BRIDGE: Code.NO_BRIDGE_MAPPING,
}


class ChassisCheck:
    """The result of controller_info, also if the module has failed.

    :param host: the name of the chassis in the inventory.
    """

    def __init__(self, result: Mapping[str, Any], host: str) -> None:
        self.host = host
        self.has_failed = "findings" not in result
        self.is_unreachable = bool(result.get("unreachable"))
        self.error: str = result.get("msg", "")
        self.findings = [from_finding(finding) for finding in result.get("findings", ())]
        self.checked: list[str] = result.get("checked") or []
        state = result.get("chassis") or {}
        self.tunnel_addresses = [encap["ip"] for encap in state.get("encaps") or ()]
        self.lacks_tunnel_address = bool(self.tunnel_addresses) and state["mtu"] is None
        self.workload_mtu: Optional[int] = (state.get("mtu") or {}).get("workloads")
        self.unclaimed: Mapping[str, str] = state.get("unclaimed") or {}
        self.vlans = UplinkVlans.parse(state) if "vlans" in state else UplinkVlans({}, [])


class PathFindings:
    """The findings that concern a path, each with the name of its chassis.

    :param checks: by chassis.
    :ivar elsewhere: by chassis, the first finding about another port, network or tunnel.
    """

    def __init__(self, path: PathInfo, checks: Mapping[str, ChassisCheck]) -> None:
        self.checks = checks
        self.elsewhere: dict[str, Fault] = {}
        self._on_path: list[Fault] = []
        for chassis in path.chassis:
            needed = needs(path, chassis)
            for finding in self._all_of(path, chassis.name):
                if _concerns(path, needed, finding):
                    self._on_path.append(_of_chassis(chassis.name, finding))
                else:
                    self.elsewhere.setdefault(chassis.name, finding)

    def _all_of(self, path: PathInfo, chassis: str) -> list[Fault]:
        """Return the findings of a chassis, and those that only the VLANs of the path show."""
        check = self.checks.get(chassis)
        if check is None:
            return []
        findings = list(check.findings)
        for link in path.links_on(chassis):
            findings += check.vlans.faults(link.network, link.port, link.vlan)
        for crossing in path.crossings_of(chassis):
            findings += check.vlans.faults(crossing.network, crossing.port, crossing.vlan)
        return findings

    def stopping(self, *stops: Stops, on: Optional[str] = None) -> list[Fault]:
        """Return the findings that stop this much, on one chassis or by default on all."""
        return [finding for finding in self._on_path if on in (None, finding.chassis) and finding.stops in stops]

    def inside(self, chassis: str) -> list[Fault]:
        """Return the findings that can stop a packet inside a chassis."""
        findings = []
        for finding in self.stopping(Stops.PACKETS, Stops.SOME, on=chassis):
            is_of_tunnel = finding.peer and not finding.port
            if not is_of_tunnel and not finding.code.has(Trait.HARMLESS):
                findings.append(finding)
        return findings

    def behind(self, link: PhysicalLink) -> list[Fault]:
        """Return the findings that can stop a packet after it has left Open vSwitch for a physical network."""
        findings = []
        for finding in self._on_path:
            is_of_link = finding.chassis == link.chassis and finding.network == link.network
            if is_of_link and not finding.code.has(Trait.HARMLESS):
                findings.append(finding)
        return findings

    def between(self, chassis: str, peer: Optional[str]) -> list[Fault]:
        """Return the findings that explain why no packet crosses a tunnel, the most specific first."""
        of_tunnel = [
            finding for finding in self._on_path if peer and {finding.chassis, finding.peer} == {chassis, peer}
        ]
        findings = [finding for finding in of_tunnel if finding.code is not Code.TUNNEL_DOWN]
        for name in filter(None, (chassis, peer)):
            check = self.checks.get(name)
            if check and check.lacks_tunnel_address:  # by itself, this is no fault: NAT can translate the address
                findings.append(_of_chassis(name, wrong_address(check.tunnel_addresses)))
        return findings + [finding for finding in of_tunnel if finding.code is Code.TUNNEL_DOWN]

    def failed_host(self, chassis: str, evidence: str = "") -> Optional[Fault]:
        """Return the fault if a chassis of the inventory has not answered."""
        check = self.checks.get(chassis)
        if check is None or not check.has_failed:
            return None
        return Fault(
            Code.HOST_FAILED,
            f"{chassis} is unreachable." if check.is_unreachable else f"The check of {chassis} failed.",
            f"{evidence} {check.error}".strip(),
            f"Check whether {chassis} is running, and its network.",
            chassis,
        )


def _concerns(path: PathInfo, needed: ChassisNeeds, finding: Fault) -> bool:
    """Return whether a finding is about the whole chassis, or about something that the packet needs."""
    if finding.port is not None:  # another chassis can have an interface for a port, too
        return any(finding.port in chassis.interfaces for chassis in path.chassis)
    return finding.network in (None, *needed.networks) and finding.peer in (None, *needed.peers)


def _of_chassis(chassis: str, finding: Fault) -> Fault:
    """Return a finding as explain reports it."""
    code = _GENERAL_CODES.get(finding.code, finding.code)
    commands = tuple(command.at(chassis) for command in finding.commands)
    return replace(finding, code=code, text=f"{chassis}: {finding.text}", chassis=chassis, commands=commands)
