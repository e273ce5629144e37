# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan hardware offload: the keys `hw-offload` and `tc-policy` in `other_config` of Open vSwitch. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic
from ..difference import Difference, DifferenceKind

Settings = Mapping[str, Any]  # the variables of the role ovn_controller

OFFLOAD = "hw-offload"
POLICY = "tc-policy"
POLICIES = ("none", "skip_sw", "skip_hw")
ADDED = "northbound.ovn:offload-keys"  # the keys that the role has set, and removes when their variables are unset
# set with the keys and removed after the restart, which an interrupted run thus still owes
RESTART = "northbound.ovn:offload-restart"


@dataclass(frozen=True)
class OffloadChange:
    """What the role has to do on a host.

    :param other_config: the keys that change; `None` removes one.
    :param restart: whether ovs-vswitchd must restart, because it reads the keys only once.
    :param enabled: whether offload is on afterwards.
    """

    other_config: dict[str, Optional[str]] = field(default_factory=dict)
    restart: bool = False
    enabled: bool = False

    def differences(self) -> list[Difference]:
        """Return the reasons to run the role."""
        differences = [Difference(DifferenceKind.OFFLOAD_KEY, key) for key in self.other_config if key != RESTART]
        if self.restart:
            differences.append(Difference(DifferenceKind.OFFLOAD_RESTART))
        return differences


def problems(settings: Settings) -> Iterator[str]:
    """Yield what is wrong with the variables."""
    offload = settings.get("hardware_offload")
    policy = settings.get("tc_policy")
    if policy and policy not in POLICIES:
        yield f"ovn_controller_tc_policy: {policy} must be one of {', '.join(POLICIES)}."
    for key, variable, is_set in (
        (OFFLOAD, "hardware_offload", offload is not None),
        (POLICY, "tc_policy", bool(policy)),
    ):
        if is_set and key in (settings.get("dpdk_config") or {}):
            yield (
                f"ovn_controller_{variable}: ovn_controller_dpdk_config also sets {key}. "
                "Unset one of them for this host."
            )
    if offload and settings.get("datapath") == "netdev":
        yield (
            "ovn_controller_hardware_offload: true needs the kernel datapath, but ovn_controller_datapath is netdev. "
            "Set it to false for this host. With DPDK, unset it, and set hw-offload in ovn_controller_dpdk_config."
        )
    if offload and settings.get("ipsec") and policy != "skip_hw":
        yield (
            "ovn_controller_hardware_offload: true cannot be combined with ovn_ipsec, "
            "because the network card would send tunnel packets past the kernel, which encrypts them. "
            "Set one of them to false."
        )


def plan(settings: Settings, current: Mapping[str, str]) -> OffloadChange:
    """Return what brings the variables into `current`, the column `other_config`.

    Without its variable, a key that the role has not set stays.
    """
    wanted = _wanted(settings)
    after = dict(current)
    added = set(added_keys(current))
    for key in added - wanted.keys():
        added.remove(key)
        if key not in (settings.get("dpdk_config") or {}):
            after.pop(key, None)
    for key, value in wanted.items():
        if value is None:
            added.discard(key)
            after.pop(key, None)
        elif current.get(key) != value:
            added.add(key)
            after[key] = value
    after.pop(ADDED, None)
    if added:
        after[ADDED] = ",".join(sorted(added))
    if _policy_in_effect(after) != _policy_in_effect(current):
        after[RESTART] = "true"
    changed = {key: after.get(key) for key in (OFFLOAD, POLICY, ADDED, RESTART) if after.get(key) != current.get(key)}
    return OffloadChange(changed, restart=RESTART in after, enabled=_policy_in_effect(after) is not None)


def warnings(settings: Settings, change: OffloadChange) -> Iterator[Diagnostic]:
    """Yield the variables that have no effect."""
    if settings.get("tc_policy") and settings.get("hardware_offload") is None and not change.enabled:
        yield Diagnostic(
            "option_without_effect",
            "ovn_controller_tc_policy",
            f"{settings['tc_policy']} has no effect without hardware offload.",
            "Set ovn_controller_hardware_offload: true.",
        )


def added_keys(current: Mapping[str, str]) -> list[str]:
    """Return the keys of `other_config` that the role has set."""
    recorded = current.get(ADDED, "").split(",")
    return [key for key in (OFFLOAD, POLICY) if key in recorded]


def _wanted(settings: Settings) -> dict[str, Optional[str]]:
    """Return the keys that the variables decide; `None` if a key must not exist."""
    wanted: dict[str, Optional[str]] = {}
    if settings.get("state") == "absent":
        return wanted
    if settings.get("hardware_offload") is False:
        return {OFFLOAD: None}
    if settings.get("hardware_offload"):
        wanted[OFFLOAD] = "true"
    if settings.get("tc_policy"):
        wanted[POLICY] = settings["tc_policy"]
    return wanted


def _policy_in_effect(other_config: Mapping[str, str]) -> Optional[str]:
    """Return the policy with which a new ovs-vswitchd would offload flows; `None` if it would not."""
    if other_config.get(OFFLOAD, "").lower() != "true":
        return None
    return other_config.get(POLICY, "none")
