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

from .upgrades import BARRIERS, can_roll

PIN = "ovn-match-northd-version"
# Marks a chassis that an upgrade has pinned. The upgrade removes its own pins, and leaves those of the operator.
HELD = "northbound-upgrade"

_CENTRAL = ("ovnnb_db", "ovnsb_db", "ovn-northd")
_CHASSIS = ("ovn-controller",)
_SWITCH = ("ovs-vswitchd", "ovsdb-server")
# The daemons whose release counts. The database servers are programs of Open vSwitch.
_PROGRAMS = {"ovn": ("ovn-controller", "ovn-northd"), "openvswitch": ("ovnnb_db", "ovnsb_db", *_SWITCH)}
_TITLES = {"ovn": "OVN", "openvswitch": "Open vSwitch"}
# With dnf, these variables have the releases in the names of the packages.
_VARIABLES = {"ovn": "ovn_release", "openvswitch": "ovn_openvswitch_release"}


@dataclass(frozen=True)
class HostState:
    """The state of a host before the upgrade."""

    name: str
    manager: str
    packages: Sequence[Mapping[str, Any]]
    daemons: Mapping[str, Mapping[str, Any]]
    removed: Sequence[str]
    needed: int
    free: int
    clusters: Sequence[Mapping[str, Any]] = ()  # the results of ovsdb_cluster_info, one for each database
    keys: Mapping[str, str] = field(default_factory=dict)

    def installed(self, source: str) -> list[str]:
        """The installed releases of a source; several after an interrupted upgrade."""
        return [release(package["installed"]) for package in self.packages if package["source"] == source]

    def offered(self, source: str) -> str:
        """The release that would be installed."""
        return next(
            (
                release(package["offered"])
                for package in self.packages
                if package["source"] == source and package["offered"]
            ),
            "",
        )

    def versions(self, source: str) -> list[str]:
        """The known versions of a source. The sources of dnf keep hundreds of builds, so only their releases count."""
        known = {version for package in self.packages if package["source"] == source for version in package["versions"]}
        return sorted(known) if self.manager == "apt" else sorted(set(map(release, known)), key=numbers)

    def oldest(self, source: str) -> str:
        """The oldest release of a source that is installed or still running."""
        running: list[str] = [
            daemon["release"]
            for name, daemon in self.daemons.items()
            if name in _PROGRAMS[source] and daemon["release"]
        ]
        return min([*self.installed(source), *running], key=numbers)

    @property
    def encap_types(self) -> set[str]:
        """The tunnel types in its keys."""
        return {
            kind for key, value in self.keys.items() if key.startswith("ovn-encap-type") for kind in value.split(",")
        }

    @property
    def outdated(self) -> bool:
        """Whether packages must be installed."""
        return any(_changes(package) or not package["complete"] for package in self.packages)

    def runs_old(self, names: Iterable[str]) -> bool:
        """Whether one of these daemons is stopped, or runs a program that was replaced."""
        return any(name not in self.daemons or self.daemons[name]["replaced"] for name in names)


def _changes(package: Mapping[str, Any]) -> bool:
    return (package["successor"], package["offered"]) != (package["name"], package["installed"])


def release(version: str) -> str:
    """The release in the version of a package, such as 25.03.0 in 25.03.0-1."""
    found = re.match(r"(?:\d+:)?(\d+(?:\.\d+)*)", version)
    return found[1] if found else ""


def numbers(version: str) -> list[int]:
    """A release for comparison."""
    return [int(part) for part in version.split(".")]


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
    old = min((host.oldest("ovn") for host in hosts.values()), key=numbers)
    new = next(iter(hosts.values())).offered("ovn")
    servers = (
        _leaders_last(central)
        if any(host.outdated or host.runs_old(_CENTRAL) or _is_behind(host) for host in central.values())
        else []
    )
    names = _CHASSIS + (_SWITCH if restart_switch else ())
    others = [name for name, host in chassis.items() if host.outdated or host.runs_old(names) or HELD in host.keys]
    pinned = [
        name
        for name, host in chassis.items()
        if "true" in (host.keys.get(PIN), host.keys.get(f"{PIN}-{host.keys.get('system-id')}"))
    ]
    result = {"refusals": [], "from": old, "to": new, **nothing, "central": servers}
    if not servers and not others:
        return result
    if not servers or (can_roll(old, new) and not pinned):
        return {**result, "procedure": "rolling", "first": others}
    return {
        **result,
        "procedure": "fail-safe",
        "pin": [name for name in chassis if name not in pinned],
        "last": list(chassis),
    }


def describe(found: Mapping[str, Any], hosts: Mapping[str, HostState]) -> str:
    """Describe the plan in one line."""
    if found["refusals"]:
        return "\n".join(found["refusals"])
    if found["procedure"] != "none":
        steps = (
            ("chassis", found["first"]),
            ("pin", found["pin"]),
            ("central", found["central"]),
            ("chassis", found["last"]),
        )
        listed = ", then ".join(f"{what} {', '.join(names)}" for what, names in steps if names)
        return f"From OVN {found['from']} to {found['to']}, {found['procedure']}: {listed}."
    text = f"All hosts run OVN {found['to']}."
    first = next(iter(hosts.values()))
    if first.manager == "dnf" and numbers(first.versions("ovn")[-1])[:2] > numbers(found["to"])[:2]:
        text += f" The package sources also have {first.versions('ovn')[-1]}; ovn_release selects the release."
    stale = [
        f"{name} on {host.name}"
        for host in hosts.values()
        for name, daemon in host.daemons.items()
        if daemon["replaced"]
    ]
    return f"{text} Restart these to use their new release: {', '.join(stale)}." if stale else text


def _is_behind(host: HostState) -> bool:
    return any(seen["cluster"]["schema"]["needs_conversion"] for seen in host.clusters)


def _leaders_last(central: Mapping[str, HostState]) -> list[str]:
    return sorted(central, key=lambda name: sum(leads(seen["cluster"]) for seen in central[name].clusters))


def _refuse(central: Mapping[str, HostState], chassis: Mapping[str, HostState]) -> list[str]:
    hosts = {**central, **chassis}
    bare = [name for name, host in hosts.items() if not host.installed("ovn")]
    if bare:
        return [f"{', '.join(bare)}: OVN is not installed. Run northbound.ovn.deploy first."]
    found = []
    offers: dict[str, list[str]] = {}
    for name, host in hosts.items():
        offers.setdefault(host.offered("ovn"), []).append(name)
        found += _refuse_host(host)
    lacking = offers.pop("", [])
    if lacking:
        found.append(
            f"{', '.join(lacking)}: the package sources do not have this release of OVN, "
            f"only {', '.join(hosts[lacking[0]].versions('ovn'))}."
        )
    if len(offers) > 1:
        listed = "; ".join(f"{offer} on {', '.join(names)}" for offer, names in offers.items())
        same = "sources and ovn_release" if any(host.manager == "dnf" for host in hosts.values()) else "sources"
        found.append(
            f"The hosts' package sources offer different releases of OVN: {listed}. Give all hosts the same {same}, "
            "or set ovn_upgrade_release."
        )
    return (
        found
        + _refuse_barriers(central, chassis)
        + restart_problems({name: host.clusters for name, host in central.items()})
    )


def _refuse_host(host: HostState) -> list[str]:
    found = []
    for source, title in _TITLES.items():
        offer = host.offered(source)
        newest = max(host.installed(source), key=numbers, default="")
        if offer and numbers(offer) < numbers(newest):
            keep = f"Set {_VARIABLES[source]} to the installed release. " if host.manager == "dnf" else ""
            found.append(
                f"{host.name}: {title} {newest} is installed, and {offer} is older. A downgrade is not possible. {keep}"
                "To roll back, restore a backup into a new deployment."
            )
    found += _refuse_apt(host) if host.manager == "apt" else _refuse_dnf(host)
    if host.needed > host.free:
        found.append(
            f"{host.name}: the upgrade needs {host.needed >> 20} MiB of disk space, "
            f"but only {host.free >> 20} MiB are free."
        )
    return found


def _refuse_apt(host: HostState) -> list[str]:
    found = []
    held = [package["name"] for package in host.packages if package["held"] and _changes(package)]
    if held:
        found.append(
            f"{host.name}: packages on hold: {', '.join(held)}. To allow the upgrade, "
            f"run apt-mark unhold {' '.join(held)}."
        )
    # Old libraries are replaced by new ones. Any other package may be needed.
    lost = [name for name in host.removed if not name.startswith("lib")]
    if lost:
        found.append(
            f"{host.name}: apt would remove {', '.join(lost)}. "
            f"Find out why with 'apt-get --simulate install {host.packages[0]['name']}'."
        )
    return found


def _refuse_dnf(host: HostState) -> list[str]:
    found = []
    for source, variable in _VARIABLES.items():
        lacking = [
            package["successor"] for package in host.packages if package["source"] == source and not package["offered"]
        ]
        if lacking and host.offered("ovn"):  # otherwise one refusal names all hosts
            found.append(
                f"{host.name}: the package sources do not have {', '.join(lacking)}. Add a source, change {variable}, "
                "or remove the old package."
            )
    held = [package["successor"] for package in host.packages if package["held"] and _changes(package)]
    if held:
        found.append(
            f"{host.name}: dnf excludes {', '.join(held)}. To allow the upgrade, "
            "change excludepkgs in the settings of dnf, or its versionlock."
        )
    if host.removed:
        found.append(
            f"{host.name}: dnf would remove {', '.join(host.removed)} with the old packages. "
            "Update or remove these packages first."
        )
    return found


def _refuse_barriers(central: Mapping[str, HostState], chassis: Mapping[str, HostState]) -> list[str]:
    concerned = {
        "stt": [name for name, host in chassis.items() if "stt" in host.encap_types],
        "ic": [
            name
            for name, host in central.items()
            if any(daemon.startswith(("ovn-ic", "ovn_ic")) for daemon in host.daemons)
        ],
        "raft": [
            name
            for name, host in central.items()
            if any(seen["cluster"].get("model") == "clustered" for seen in host.clusters)
        ],
    }
    found = []
    for barrier in BARRIERS:
        hosts = [
            name
            for name in concerned[barrier.concerns]
            for host in [central.get(name) or chassis[name]]
            if host.offered(barrier.program)
            and barrier.stands_between(host.oldest(barrier.program), host.offered(barrier.program))
        ]
        if hosts:
            found.append(f"{', '.join(hosts)}: {barrier.remedy}.")
    return found
