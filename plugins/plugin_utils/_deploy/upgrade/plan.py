# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Plan an upgrade: its procedure, and the order of the hosts. Pure.

The plan follows from the installed packages, the running programs and the keys of each chassis. So the next run
continues an interrupted one.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.problems import restart_problems
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.status import leads
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.packages.manager import TITLES, PackageManager
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.releases import parse_version

from .upgrades import BARRIERS, can_roll

PIN = "ovn-match-northd-version"
# Marks a chassis that an upgrade has pinned. The upgrade removes its own pins, and leaves those of the operator.
HELD = "northbound-upgrade"

_CENTRAL = ("ovnnb_db", "ovnsb_db", "ovn-northd")
_CHASSIS = ("ovn-controller",)
_SWITCH = ("ovs-vswitchd", "ovsdb-server")
# The daemons whose release counts. The database servers are programs of Open vSwitch.
_PROGRAMS = {"ovn": ("ovn-controller", "ovn-northd"), "openvswitch": ("ovnnb_db", "ovnsb_db", *_SWITCH)}
# Where the names of the packages contain the releases, these variables have them.
_VARIABLES = {"ovn": "ovn_release", "openvswitch": "ovn_openvswitch_release"}


@dataclass(frozen=True)
class HostState:
    """The state of a host before the upgrade."""

    name: str
    manager: PackageManager
    packages: Sequence[Mapping[str, Any]]
    daemons: Mapping[str, Mapping[str, Any]]
    removed: Sequence[str]
    needed: int
    free: int
    clusters: Sequence[Mapping[str, Any]] = ()  # the results of ovsdb_cluster_info, one for each database
    keys: Mapping[str, str] = field(default_factory=dict)
    unheld: Sequence[str] = ()

    def installed(self, source: str) -> list[str]:
        """The installed releases of a source; several after an interrupted upgrade."""
        return [release(package["installed"]) for package in self.packages if package["source"] == source]

    def offered(self, source: str) -> str:
        """The release that would be installed."""
        for package in self.packages:
            if package["source"] == source and package["offered"]:
                return release(package["offered"])
        return ""

    def versions(self, source: str) -> list[str]:
        """The known versions of a source. Packages that are named by release have hundreds of builds, left out here."""
        known: set[str] = set()
        for package in self.packages:
            if package["source"] == source:
                known.update(package["versions"])
        if not self.manager.release_in_names:
            return sorted(known)
        return sorted(set(map(release, known)), key=parse_version)

    def oldest(self, source: str) -> str:
        """The oldest release of a source that is installed or still running."""
        running: list[str] = [
            daemon["release"]
            for name, daemon in self.daemons.items()
            if name in _PROGRAMS[source] and daemon["release"]
        ]
        return min([*self.installed(source), *running], key=parse_version)

    @property
    def encap_types(self) -> set[str]:
        """The tunnel types in its keys."""
        types: set[str] = set()
        for key, value in self.keys.items():
            if key.startswith("ovn-encap-type"):
                types.update(value.split(","))
        return types

    @property
    def is_pinned(self) -> bool:
        """Whether ovn-controller waits for an ovn-northd of its own version."""
        return "true" in (self.keys.get(PIN), self.keys.get(f"{PIN}-{self.keys.get('system-id')}"))

    @property
    def has_old_schema(self) -> bool:
        """Whether one of its databases must be converted."""
        return any(result["cluster"]["schema"]["needs_conversion"] for result in self.clusters)

    @property
    def has_raft(self) -> bool:
        """Whether one of its databases is clustered."""
        return any(result["cluster"].get("model") == "clustered" for result in self.clusters)

    @property
    def has_interconnect(self) -> bool:
        """Whether it runs a daemon of OVN Interconnection."""
        return any(daemon.startswith(("ovn-ic", "ovn_ic")) for daemon in self.daemons)

    @property
    def outdated(self) -> bool:
        """Whether packages must be installed, or put on hold again."""
        if self.unheld:
            return True
        return any(_changes(package) or not package["complete"] for package in self.packages)

    def runs_old(self, names: Iterable[str]) -> bool:
        """Whether one of these daemons is stopped, or runs a program that was replaced."""
        return any(name not in self.daemons or self.daemons[name]["replaced"] for name in names)


def _changes(package: Mapping[str, Any]) -> bool:
    return (package["successor"], package["offered"]) != (package["name"], package["installed"])


def release(version: str) -> str:
    """The release in the version of a package, such as 25.03.0 in 25.03.0-1."""
    match = re.match(r"(?:\d+:)?(\d+(?:\.\d+)*)", version)
    return match[1] if match else ""


def plan(
    central: Mapping[str, HostState], chassis: Mapping[str, HostState], restart_switch: bool = True
) -> dict[str, Any]:
    """Choose the procedure and the order of the hosts, or refuse with the reasons.

    The hosts in `first`, `central` and `last` are upgraded in this order. In a rolling upgrade the chassis are first.
    In a fail-safe one they are last, after all of them were pinned (`pin`).
    """
    hosts = {**central, **chassis}
    refusals = _refuse(central, chassis)
    nothing: dict[str, Any] = {"procedure": "none", "pin": [], "first": [], "central": [], "last": []}
    if refusals:
        return {"refusals": refusals, **nothing}
    old = min((host.oldest("ovn") for host in hosts.values()), key=parse_version)
    new = next(iter(hosts.values())).offered("ovn")
    due_central = _due_central(central)
    due_chassis = _due_chassis(chassis, restart_switch)
    result = {"refusals": [], "from": old, "to": new, **nothing, "central": due_central}
    if not due_central and not due_chassis:
        return result
    unpinned = [name for name, host in chassis.items() if not host.is_pinned]
    if not due_central or (can_roll(old, new) and len(unpinned) == len(chassis)):
        return {**result, "procedure": "rolling", "first": due_chassis}
    return {**result, "procedure": "fail-safe", "pin": unpinned, "last": list(chassis)}


def _due_central(central: Mapping[str, HostState]) -> list[str]:
    """All central hosts, the leaders last, if any of them needs the upgrade."""
    if not any(host.outdated or host.runs_old(_CENTRAL) or host.has_old_schema for host in central.values()):
        return []
    return sorted(central, key=lambda name: sum(leads(result["cluster"]) for result in central[name].clusters))


def _due_chassis(chassis: Mapping[str, HostState], restart_switch: bool) -> list[str]:
    """The chassis that need the upgrade, or that an interrupted one has pinned."""
    daemons = _CHASSIS + _SWITCH if restart_switch else _CHASSIS
    return [name for name, host in chassis.items() if host.outdated or host.runs_old(daemons) or HELD in host.keys]


def describe(planned: Mapping[str, Any], hosts: Mapping[str, HostState]) -> str:
    """Describe the plan in one line."""
    if planned["refusals"]:
        return "\n".join(planned["refusals"])
    if planned["procedure"] == "none":
        return _describe_up_to_date(planned["to"], hosts)
    titles = {"first": "chassis", "pin": "pin", "central": "central", "last": "chassis"}
    steps = [f"{title} {', '.join(planned[step])}" for step, title in titles.items() if planned[step]]
    return f"From OVN {planned['from']} to {planned['to']}, {planned['procedure']}: {', then '.join(steps)}."


def _describe_up_to_date(running: str, hosts: Mapping[str, HostState]) -> str:
    text = f"All hosts run OVN {running}."
    any_host = next(iter(hosts.values()))
    if any_host.manager.release_in_names:
        newest = any_host.versions("ovn")[-1]
        if parse_version(newest)[:2] > parse_version(running)[:2]:
            text += f" The package sources also have {newest}; ovn_release selects the release."
    stale = []
    for host in hosts.values():
        stale += [f"{name} on {host.name}" for name, daemon in host.daemons.items() if daemon["replaced"]]
    if stale:
        text += f" Restart these to use their new release: {', '.join(stale)}."
    return text


def _refuse(central: Mapping[str, HostState], chassis: Mapping[str, HostState]) -> list[str]:
    hosts = {**central, **chassis}
    bare = [name for name, host in hosts.items() if not host.installed("ovn")]
    if bare:
        return [f"{', '.join(bare)}: OVN is not installed. Run northbound.ovn.deploy first."]
    refusals = []
    offers: dict[str, list[str]] = {}
    for name, host in hosts.items():
        offers.setdefault(host.offered("ovn"), []).append(name)
        refusals += _refuse_host(host)
    lacking = offers.pop("", [])
    if lacking:
        refusals.append(
            f"{', '.join(lacking)}: the package sources do not have this release of OVN, "
            f"only {', '.join(hosts[lacking[0]].versions('ovn'))}."
        )
    if len(offers) > 1:
        listed = "; ".join(f"{offer} on {', '.join(names)}" for offer, names in offers.items())
        same = "sources"
        if any(host.manager.release_in_names for host in hosts.values()):
            same = "sources and ovn_release"
        refusals.append(
            f"The hosts' package sources offer different releases of OVN: {listed}. Give all hosts the same {same}, "
            "or set ovn_upgrade_release."
        )
    refusals += _refuse_barriers(central, chassis)
    refusals += restart_problems({name: host.clusters for name, host in central.items()})
    return refusals


def _refuse_host(host: HostState) -> list[str]:
    refusals = []
    for source, title in TITLES.items():
        offer = host.offered(source)
        newest = max(host.installed(source), key=parse_version, default="")
        if offer and parse_version(offer) < parse_version(newest):
            keep = f"Set {_VARIABLES[source]} to the installed release. " if host.manager.release_in_names else ""
            refusals.append(
                f"{host.name}: {title} {newest} is installed, and {offer} is older. A downgrade is not possible. {keep}"
                "To roll back, restore a backup into a new deployment."
            )
    if host.manager.release_in_names:
        refusals += _refuse_lacking_successors(host)
    refusals += _refuse_held_and_removed(host)
    if host.needed > host.free:
        refusals.append(
            f"{host.name}: the upgrade needs {host.needed >> 20} MiB of disk space, "
            f"but only {host.free >> 20} MiB are free."
        )
    return refusals


def _refuse_held_and_removed(host: HostState) -> list[str]:
    refusals = []
    held = [package["successor"] for package in host.packages if package["held"] and _changes(package)]
    if held:
        refusals.append(f"{host.name}: {host.manager.hold_refusal(held)}")
    removal = host.manager.removal_refusal(host.removed, [package["name"] for package in host.packages])
    if removal:
        refusals.append(f"{host.name}: {removal}")
    return refusals


def _refuse_lacking_successors(host: HostState) -> list[str]:
    refusals = []
    for source, variable in _VARIABLES.items():
        lacking = [
            package["successor"] for package in host.packages if package["source"] == source and not package["offered"]
        ]
        if lacking and host.offered("ovn"):  # otherwise one refusal names all hosts
            refusals.append(
                f"{host.name}: the package sources do not have {', '.join(lacking)}. Add a source, change {variable}, "
                "or remove the old package."
            )
    return refusals


def _refuse_barriers(central: Mapping[str, HostState], chassis: Mapping[str, HostState]) -> list[str]:
    concerned = {
        "stt": [name for name, host in chassis.items() if "stt" in host.encap_types],
        "ic": [name for name, host in central.items() if host.has_interconnect],
        "raft": [name for name, host in central.items() if host.has_raft],
    }
    hosts = {**chassis, **central}
    refusals = []
    for barrier in BARRIERS:
        blocked = []
        for name in concerned[barrier.concerns]:
            offer = hosts[name].offered(barrier.program)
            if offer and barrier.stands_between(hosts[name].oldest(barrier.program), offer):
                blocked.append(name)
        if blocked:
            refusals.append(f"{', '.join(blocked)}: {barrier.remedy}.")
    return refusals
