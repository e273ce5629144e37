# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the configuration of ovn-controller: the keys of Open_vSwitch.external_ids, and the bridges. Pure."""

from __future__ import annotations

import difflib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from ..._base.errors import Conflict
from ..._base.ovsdb.client import map_mutations
from ..ovs.snapshot import Attempt, OvsSnapshot, notify
from . import bridges as _bridges
from . import controller_keys as model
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
    """Return the keys to remove with a chassis: all that ovn-controller reads, except those that Open vSwitch also
    uses.
    """
    return {name: None for key in model.KEYS if not key.foreign for name in (key.key, key.record) if name in current}


def keep_others(
    keys: Keys, current: Mapping[str, str], named: Mapping[str, Any]
) -> tuple[dict[str, str | None], dict[str, list[str]]]:
    """Keep the items that other programs have added to shared lists, and record those that this module adds, since it
    removes only these.

    :param named: the option `external_ids`. A shared list that is `None` there is removed as a whole.
    :returns: the complete keys, and the items that stay for others, by key.
    """
    complete, others = dict(keys), {}
    for key in model.KEYS:
        if not key.shared or key.key not in keys or (key.key in named and keys[key.key] is None):
            continue
        wanted, now, added = (
            [item for item in (text or "").split(",") if item]
            for text in (keys[key.key], current.get(key.key), current.get(key.record))
        )
        names = {key.name_of(item) for item in wanted}
        kept = [item for item in now if item not in added and key.name_of(item) not in names]
        complete[key.key] = ",".join([*wanted, *kept]) or None
        complete[key.record] = ",".join(item for item in wanted if item in added or item not in now) or None
        if kept:
            others[key.key] = kept
    return complete, others


def plan(keys: Keys, current: Mapping[str, str]) -> KeyPlan:
    """Return the changes that bring `keys` into `current`. A text with the same meaning stays unchanged."""
    delete, insert = [], {}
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
    keys = {**(defaults or {}), **desired(params, current.get("system-id", ""))}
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
    operations, before, after = _bridges.plan(bridges, now)
    operations += _bridges.stale_patches(now, step.applied(current))
    if operations:
        operations += notify()
    if step.mutations:
        operations.insert(0, {"op": "mutate", "table": "Open_vSwitch", "where": [], "mutations": step.mutations})
    return Attempt(
        [*now.guards, *operations] if operations else [],
        {"external_ids": step.before, "bridges": before},
        {"external_ids": step.after, "bridges": after},
        {**now.root, "external_ids": step.applied(current), "others": others},
    )


def _refuse_new_encap_types(keys: Keys, current: Mapping[str, str]) -> None:
    """Refuse other tunnel types: chassis without a common type lose their connection."""
    name = "ovn-encap-type"
    old, new = current.get(name), keys.get(name)
    if old and new and not _same(name, new, old):
        raise Conflict(
            f"encap_types: this chassis has {old}; changing it to {new} would disconnect it from all chassis without "
            f"a common type. Keep {old} (with the role ovn_controller: ovn_controller_encap_types), "
            "or change all chassis in turn with the playbook northbound.ovn.migrate_encap. "
            f"If the others already have {new}, run on this host: ovs-vsctl set Open_vSwitch . "
            f"'external_ids:{name}=\"{new}\"'",
            table="Open_vSwitch",
            column="external_ids",
            object="encap_types",
        )


def _refuse_new_system_id(keys: Keys, current: Mapping[str, str]) -> None:
    """Refuse another system-id while ovn-controller runs: any rows of the old one would stay in the Southbound."""
    old, new = current.get("system-id"), keys.get("system-id")
    if new and old and new != old:
        raise Conflict(
            (
                f'ovn-controller runs as {old}; changing it to "{new}" could leave the rows of {old} in the '
                f"Southbound. If {new} is the right name, remove the chassis first (ovn-appctl -t ovn-controller "
                "exit; with the role ovn_controller: ovn_controller_state: absent), and run this again"
            ),
            option="system_id",
            table="Open_vSwitch",
            column="external_ids",
            object="system_id",
        )


def warnings(params: Mapping[str, Any], after: Mapping[str, str], running: str) -> list[str]:
    """Return warnings about values that are valid but have no effect.

    :param after: all external_ids after the change.
    :param running: the OVN release on this host, empty if unknown.
    """
    keys = desired(params, after.get("system-id", ""))
    found = overrides(keys, after)
    for name in sorted(keys):
        key = model.find(name, after.get("system-id", ""))
        if key is None and name.startswith("ovn-") and keys[name] is not None:
            similar = difflib.get_close_matches(name, model.BY_KEY, 1, 0.8)
            found.append(
                "external_ids: ovn-controller does not read a key "
                f"{name}{f'; did you mean {similar[0]}?' if similar else ''}"
            )
        if key and running and keys[name] is not None:
            found += _release_warnings(key, name, running)
    default = after.get("ovn-encap-ip-default")
    if default and default not in after.get("ovn-encap-ip", "").split(","):
        found.append(
            f"encap_ip_default: {default} is not in encap_ips ({after.get('ovn-encap-ip', 'none')}); "
            "ovn-controller ignores it"
        )
    if ("ovn-encap-type" in after) != ("ovn-encap-ip" in after):
        missing = "encap_ips" if "ovn-encap-type" in after else "encap_types"
        found.append(
            f"{missing}: not set; ovn-controller registers the chassis only if encap_types and encap_ips are both set"
        )
    if (
        "stt" in (keys.get("ovn-encap-type") or "").split(",")
        and running
        and model.release(running) > model.release(model.STT_UNTIL)
    ):
        found.append(
            f"encap_types: OVN {running} does not support stt, which was removed after {model.STT_UNTIL}; "
            "ovn-controller ignores it"
        )
    return found


def overrides(keys: Keys, after: Mapping[str, str]) -> list[str]:
    """Return warnings about keys `KEY-SYSTEM_ID` that the options do not name, and that contradict them."""
    chassis = after.get("system-id", "")
    return [
        f"{key.option}: since OVN 23.03, {name}={after[name]} overrides this setting on {chassis}. "
        "Name this key in external_ids: with null to remove it, or with its value to keep it."
        for key in model.KEYS
        if key.per_chassis and (text := keys.get(key.key)) and (name := f"{key.key}-{chassis}") in after
        if name not in keys and not key.same(text, after[name])
    ]


def _release_warnings(key: model.ControllerKey, name: str, running: str) -> list[str]:
    if key.read_by(running):
        return []
    if key.until and model.release(running) > model.release(key.until):
        return [f"{key.option}: OVN {running} no longer reads {name}; the last release that did is {key.until}"]
    return [
        f"{key.option}: OVN {running} does not read {name}; it requires OVN {key.since.replace(' ', ', ')} or later"
    ]
