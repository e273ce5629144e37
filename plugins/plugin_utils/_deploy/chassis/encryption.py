# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan how a run turns the tunnel encryption of the site on or off."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import BOOLEANS


class ChassisEncryption(NamedTuple):
    """What the inventory and the run know about one chassis.

    :param wants_encryption: its `ovn_ipsec` variable; None if it is unset.
    :param is_prepared: whether this run has verified its IPsec daemons.
    :param waits: whether it still has to start blocking unencrypted tunnel packets.
    """

    host: str
    wants_encryption: Optional[bool]
    is_prepared: bool
    has_clear_tunnels: bool
    waits: bool


class Northbound(NamedTuple):
    """The encryption settings, and the central host that has read them."""

    host: str
    is_encrypted: bool
    uses_udp: bool


class EncryptionPlan(NamedTuple):
    """The hosts of each step, in the order of the steps.

    :param unblock: the chassis that must allow unencrypted tunnel packets.
    :param writers: the central host that changes the setting, if it has to change.
    :param block: the chassis that start blocking unencrypted tunnel packets.
    """

    refusals: Sequence[str] = ()
    unblock: Sequence[str] = ()
    writers: Sequence[str] = ()
    block: Sequence[str] = ()


def chassis_encryption(hosts: Iterable[str], hostvars: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the fields of `ChassisEncryption` for each host that stays a chassis."""
    chassis = []
    for host in hosts:
        variables = hostvars[host]
        if variables.get("ovn_controller_state") == "absent":
            continue
        verification = variables.get("__ovn_ipsec_tunnels")
        policy = variables.get("__ovn_ipsec_policy", {})
        entry = ChassisEncryption(
            host=host,
            wants_encryption=BOOLEANS.get(str(variables.get("ovn_ipsec")).lower()),
            is_prepared=verification is not None and not _has_failed(verification),
            has_clear_tunnels=policy.get("has_clear_tunnels", False),
            waits=policy.get("waits", False),
        )
        chassis.append(entry._asdict())
    return chassis


def encryption_plan(
    ovn_ipsec: bool | str,
    readings: Sequence[Mapping[str, Any]],
    has_central: bool,
    has_chassis_group: bool,
    later_hosts: Sequence[str],
    chassis: Sequence[Mapping[str, Any]],
) -> dict[str, Any]:
    """Return `is_wanted` and the fields of `EncryptionPlan`.

    :param ovn_ipsec: the variable on the host that runs the task; an empty string if only the chassis have it.
    :param readings: a loop of the nb_global module over the central hosts; empty in check mode on a new host.
    :param later_hosts: the hosts of the play's other `serial` batches.
    :param chassis: the result of `chassis_encryption()`.
    """
    hosts = [ChassisEncryption(**entry) for entry in chassis]
    northbound = _first_answer(readings)
    is_wanted = _is_wanted(ovn_ipsec, hosts)
    if is_wanted is None:
        plan = EncryptionPlan()
    elif readings and northbound is None:
        plan = EncryptionPlan(refusals=_failures(readings))
    elif not is_wanted:
        plan = _turn_off(northbound, hosts, has_chassis_group)
    elif northbound:
        plan = _turn_on(northbound, hosts, has_chassis_group, later_hosts)
    elif has_central:
        plan = EncryptionPlan()  # it is unknown whether encryption is on
    else:
        plan = _without_central_hosts(hosts)
    steps = {field: list(values) for field, values in plan._asdict().items()}
    return {"is_wanted": is_wanted, **steps}


def unblocked_chassis(results: Sequence[Mapping[str, Any]]) -> dict[str, Any]:
    """Refuse to turn encryption off while a chassis may block unencrypted packets.

    :param results: a loop over the chassis.
    """
    refusals = _failures(results)
    if refusals:
        refusals.append(
            "These chassis may still block unencrypted tunnel packets, so their workloads would be cut off. Run this "
            "again when they work. To continue without them, set ipsec: false with the nb_global module, and deploy "
            "them later with ovn_ipsec: false."
        )
    return {"refusals": refusals}


def _is_wanted(ovn_ipsec: bool | str, hosts: Sequence[ChassisEncryption]) -> Optional[bool]:
    """Return None to keep the encryption as it is. The variable of a single chassis never turns it off."""
    if ovn_ipsec != "":
        return bool(ovn_ipsec)
    values = {chassis.wants_encryption for chassis in hosts}
    if True in values:
        return True
    if values == {False}:
        return False
    return None


def _turn_on(
    northbound: Northbound,
    hosts: Sequence[ChassisEncryption],
    has_chassis_group: bool,
    later_hosts: Sequence[str],
) -> EncryptionPlan:
    waiting = [chassis.host for chassis in hosts if chassis.waits]
    unprepared = [chassis.host for chassis in hosts if not chassis.is_prepared]
    if northbound.is_encrypted:
        if northbound.uses_udp or unprepared or not has_chassis_group:
            return EncryptionPlan(block=waiting)
        return EncryptionPlan(writers=[northbound.host], block=waiting)

    if not has_chassis_group:
        return _unknown_site("ovn_chassis")
    if left_out := [host for host in unprepared if host not in later_hosts]:
        refusal = (
            f"ovn_ipsec is true, but the tunnels are not encrypted, because this run did not prepare {few(left_out)}. "
            "Set ovn_ipsec for all hosts, and run this again for all chassis, in one play and without --limit. If a "
            "chassis is gone, remove it with the remove_chassis playbook, and delete it from the inventory."
        )
        return EncryptionPlan(refusals=[refusal])
    if unprepared:
        return EncryptionPlan()
    return EncryptionPlan(writers=[northbound.host], block=waiting)


def _turn_off(
    northbound: Optional[Northbound], hosts: Sequence[ChassisEncryption], has_chassis_group: bool
) -> EncryptionPlan:
    if objecting := [chassis.host for chassis in hosts if chassis.wants_encryption]:
        refusal = f"ovn_ipsec is false here, but true for {few(objecting)}. Set the same value for all hosts."
        return EncryptionPlan(refusals=[refusal])
    if northbound and northbound.is_encrypted and has_chassis_group:
        return EncryptionPlan(unblock=[chassis.host for chassis in hosts], writers=[northbound.host])
    return EncryptionPlan()


def _without_central_hosts(hosts: Sequence[ChassisEncryption]) -> EncryptionPlan:
    if any(chassis.has_clear_tunnels for chassis in hosts):
        return _unknown_site("ovn_central")
    return EncryptionPlan(block=[chassis.host for chassis in hosts if chassis.waits])


def _unknown_site(group: str) -> EncryptionPlan:
    refusal = (
        f"ovn_ipsec is true, but the tunnels are not encrypted, and the inventory lacks the {group} group. Add the "
        "group. Or prepare all chassis with the ovn_ipsec role, set ipsec: true with the nb_global module, and run "
        "this again."
    )
    return EncryptionPlan(refusals=[refusal])


def _first_answer(readings: Sequence[Mapping[str, Any]]) -> Optional[Northbound]:
    for reading in readings:
        if not _has_failed(reading):
            row = reading["row"]
            return Northbound(reading["item"], row["ipsec"], row["options"].get("ipsec_forceencaps") == "true")
    return None


def _has_failed(result: Mapping[str, Any]) -> bool:
    return bool(result.get("failed") or result.get("unreachable"))


def _failures(results: Sequence[Mapping[str, Any]]) -> list[str]:
    return [f"{result['item']}: {result.get('msg', '')}" for result in results if _has_failed(result)]
