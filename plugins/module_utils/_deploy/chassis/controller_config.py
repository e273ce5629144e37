# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the configuration of ovn-controller: the keys of Open_vSwitch.external_ids, and the bridges. Pure."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from ..._base.diagnostic import Diagnostic
from ..._base.errors import Conflict
from ..._base.ovsdb.client import map_mutations
from ..ovs.controller_status import RESTORE_WAIT, RESTORE_WAIT_MARK
from ..ovs.snapshot import Attempt, OvsSnapshot, notify
from . import controller_keys as model
from .bridges import plan as plan_bridges
from .bridges import stale_patches
from .controller_options import desired

Keys = Mapping[str, "str | None"]  # text by key of external_ids; None removes the key


@dataclass(frozen=True)
class KeyPlan:
    """The changes of a map, key by key."""

    delete: tuple[str, ...]
    insert: Mapping[str, str]
    before: Mapping[str, str]
    after: Mapping[str, str]

    def applied(self, current: Mapping[str, str]) -> dict[str, str]:
        """Return the map `current` after the changes."""
        return {**{k: v for k, v in current.items() if k not in self.delete}, **self.insert}

    @property
    def mutations(self) -> list[list[Any]]:
        """The mutations of `external_ids` in JSON form."""
        return map_mutations("external_ids", self.before, {**dict.fromkeys(self.delete), **self.insert})


def removal_keys(current: Mapping[str, str]) -> dict[str, str | None]:
    """Return the keys to remove with a chassis: those of ovn-controller that Open vSwitch does not use too."""
    names = [RESTORE_WAIT_MARK]
    for key in model.KEYS:
        if not key.foreign:
            names += [key.key, key.record]
    return {name: None for name in names if name in current}


def keep_others(
    keys: Keys, current: Mapping[str, str], named: Mapping[str, Any]
) -> tuple[dict[str, str | None], dict[str, list[str]]]:
    """Keep the items that other programs have added to shared lists.

    The items that the task lists are recorded, also if they exist already, since the module removes only these.

    :param named: the option `external_ids`. A shared list that is `None` there is removed as a whole.
    :returns: the complete keys, and the items that stay for others, by key.
    """
    complete = dict(keys)
    others = {}
    for key in model.KEYS:
        if not key.shared or key.key not in keys:
            continue
        if key.key in named and keys[key.key] is None:
            continue
        wanted = _items(keys[key.key])
        kept = _items_of_others(key, wanted, current)
        complete[key.key] = ",".join([*wanted, *kept]) or None
        complete[key.record] = ",".join(wanted) or None
        if kept:
            others[key.key] = kept
    return complete, others


def _items(text: str | None) -> list[str]:
    return [item for item in (text or "").split(",") if item]


def _items_of_others(key: model.ControllerKey, wanted: list[str], current: Mapping[str, str]) -> list[str]:
    """Return the current items that no task has listed, and that no wanted item replaces."""
    recorded = _items(current.get(key.record))
    replaced = {key.name_of(item) for item in wanted}
    return [item for item in _items(current.get(key.key)) if item not in recorded and key.name_of(item) not in replaced]


def plan(keys: Keys, current: Mapping[str, str]) -> KeyPlan:
    """Return the changes that bring `keys` into `current`. A text with the same meaning stays unchanged."""
    delete = []
    insert = {}
    for name, text in keys.items():
        if text is None:
            if name in current:
                delete.append(name)
        elif name not in current or not _same(name, text, current[name]):
            insert[name] = text
    before = {name: current[name] for name in sorted(keys) if name in current}
    after = {name: insert.get(name, current.get(name, "")) for name in sorted(keys) if keys[name] is not None}
    return KeyPlan(tuple(sorted(delete)), insert, before, after)


def _same(name: str, one: str, other: str) -> bool:
    key = model.BY_KEY.get(name)
    return key.same(one, other) if key else one == other


def attempt(
    params: Mapping[str, Any],
    bridges: list[Mapping[str, Any]],
    now: OvsSnapshot,
    controller_running: bool,
    defaults: Keys | None = None,
) -> Attempt:
    """Return one transaction with all changes that the module's options require.

    :param controller_running: whether ovn-controller runs on this host. If so, system-id must not change.
    :param defaults: keys to set unless an option names them.
    """
    current = now.root["external_ids"]
    requested = desired(params, current.get("system-id", ""))
    keys = {**(defaults or {}), **requested}
    if controller_running and "ovn-remote" in current:
        _refuse_new_system_id(keys, current)
        if params["keep_encap_types"]:
            _refuse_new_encap_types(keys, current)
    others: dict[str, list[str]] = {}
    if params["state"] == "absent":
        keys = {**removal_keys(current), **keys}
    elif params["keep_others"]:
        keys, others = keep_others(keys, current, params["external_ids"] or {})
    step = plan(keys, current)
    _refuse_overridden_changes(requested, step, current)
    operations, before, after = plan_bridges(bridges, now)
    operations += stale_patches(now, step.applied(current))
    if operations:
        operations += notify()
    mutations = step.mutations
    state_before = {"external_ids": step.before, "bridges": before}
    state_after = {"external_ids": step.after, "bridges": after}
    if RESTORE_WAIT_MARK in step.delete and RESTORE_WAIT in now.root["other_config"]:
        mutations += map_mutations("other_config", now.root["other_config"], {RESTORE_WAIT: None})
        state_before["other_config"] = {RESTORE_WAIT: now.root["other_config"][RESTORE_WAIT]}
        state_after["other_config"] = {}
    if mutations:
        operations.insert(0, {"op": "mutate", "table": "Open_vSwitch", "where": [], "mutations": mutations})
    return Attempt(
        [*now.guards, *operations] if operations else [],
        state_before,
        state_after,
        {**now.root, "external_ids": step.applied(current), "others": others},
    )


def _refuse_overridden_changes(requested: Keys, step: KeyPlan, current: Mapping[str, str]) -> None:
    """Refuse to write a setting that would have no effect."""
    for override in overrides(requested, step.applied(current), changed=step.insert):
        if not override.existing:
            raise Conflict(override.line, table="Open_vSwitch", column="external_ids", object=override.object)


def _refuse_new_encap_types(keys: Keys, current: Mapping[str, str]) -> None:
    """Refuse other tunnel types: chassis without a common type lose their connection."""
    name = "ovn-encap-type"
    old = current.get(name)
    new = keys.get(name)
    if old and new and not _same(name, new, old):
        raise Conflict(
            f"this chassis has {old}; changing it to {new} would disconnect it from all chassis without "
            f"a common type. Keep {old} (with the ovn_controller role: ovn_controller_encap_types), "
            "or change all chassis in turn with the northbound.ovn.migrate_encap playbook. "
            f"If the others already have {new}, run on this host: ovs-vsctl set Open_vSwitch . "
            f"'external_ids:{name}=\"{new}\"'",
            option="encap_types",
            table="Open_vSwitch",
            column="external_ids",
            object="encap_types",
        )


def _refuse_new_system_id(keys: Keys, current: Mapping[str, str]) -> None:
    """Refuse another system-id while ovn-controller runs: any rows of the old one would stay in the Southbound."""
    old = current.get("system-id")
    new = keys.get("system-id")
    if new and old and new != old:
        raise Conflict(
            (
                f'ovn-controller runs as {old}; changing it to "{new}" could leave the rows of {old} in the '
                f"Southbound. If you have renamed the host, set ovn_system_id: {old} for it. To rename the chassis "
                "as well, then run northbound.ovn.remove_chassis for the host, remove the variable, and deploy. "
                "For a cloned host, see docs/guides/maintain-chassis.md"
            ),
            option="system_id",
            table="Open_vSwitch",
            column="external_ids",
            object="system_id",
        )


def warnings(params: Mapping[str, Any], after: Mapping[str, str], running: str) -> list[Diagnostic]:
    """Return warnings about values that are valid but have no effect.

    :param after: all external_ids after the change.
    :param running: the OVN release on this host, empty if unknown.
    """
    chassis = after.get("system-id", "")
    keys = desired(params, chassis)
    messages = overrides(keys, after)
    for name in sorted(keys):
        if keys[name] is None:
            continue
        key = model.find(name, chassis)
        if key is None and name.startswith("ovn-"):
            messages.append(_unknown_key_warning(name))
        if key and running:
            messages += _release_warnings(key, name, running)
    messages += _encap_warnings(keys, after, running)
    return messages


def _unknown_key_warning(name: str) -> Diagnostic:
    similar = difflib.get_close_matches(name, model.BY_KEY, 1, 0.8)
    remedy = f"did you mean {similar[0]}?" if similar else ""
    return Diagnostic("unknown_key", "external_ids", f"ovn-controller does not read a key {name}", remedy)


def _encap_warnings(keys: Keys, after: Mapping[str, str], running: str) -> Iterator[Diagnostic]:
    default = after.get("ovn-encap-ip-default")
    if default and default not in _items(after.get("ovn-encap-ip")):
        yield Diagnostic(
            "option_without_effect",
            "encap_ip_default",
            f"{default} is not in encap_ips ({after.get('ovn-encap-ip', 'none')}); ovn-controller ignores it",
        )
    if ("ovn-encap-type" in after) != ("ovn-encap-ip" in after):
        missing = "encap_ips" if "ovn-encap-type" in after else "encap_types"
        yield Diagnostic(
            "encap_incomplete",
            missing,
            "not set; ovn-controller registers the chassis only if encap_types and encap_ips are both set",
        )
    wants_stt = "stt" in _items(keys.get("ovn-encap-type"))
    if wants_stt and running and model.release(running) > model.release(model.STT_UNTIL):
        yield Diagnostic(
            "value_needs_other_release",
            "encap_types",
            f"OVN {running} does not support stt, which was removed after {model.STT_UNTIL}; ovn-controller ignores it",
        )


def overrides(keys: Keys, after: Mapping[str, str], changed: Collection[str] = ()) -> list[Diagnostic]:
    """Return warnings about keys `KEY-SYSTEM_ID` that the options do not name, and that contradict them.

    :param changed: the keys that the task is about to write.
    """
    chassis = after.get("system-id", "")
    messages = []
    for key in model.KEYS:
        text = keys.get(key.key)
        if not key.per_chassis or not text:
            continue
        name = f"{key.key}-{chassis}"
        if name in after and name not in keys and not key.same(text, after[name]):
            messages.append(
                Diagnostic(
                    "chassis_key_overridden",
                    key.option,
                    f"since OVN 23.03, {name}={after[name]} overrides this setting on {chassis}.",
                    f"To remove the key, add {{{name}: null}} to external_ids (in the role: "
                    "ovn_controller_external_ids). To keep it, write its value instead of null.",
                    existing=key.key not in changed,
                )
            )
    return messages


def _release_warnings(key: model.ControllerKey, name: str, running: str) -> list[Diagnostic]:
    if key.read_by(running):
        return []
    if key.until and model.release(running) > model.release(key.until):
        return [
            Diagnostic(
                "value_needs_other_release",
                key.option,
                f"OVN {running} no longer reads {name}; the last release that did is {key.until}",
            )
        ]
    return [
        Diagnostic(
            "value_needs_other_release",
            key.option,
            f"OVN {running} does not read {name}; it requires OVN {key.since.replace(' ', ', ')} or later",
        )
    ]
