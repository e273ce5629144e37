# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the options of the module chassis.

It imports little, since the filter chassis_plan loads it anew for each host.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ..._base.errors import InvalidValue
from ..._ovn.tables import syntax
from . import controller_keys as model
from . import controller_values as values
from .uplinks import NO_BOND


def desired(params: Mapping[str, Any], chassis: str) -> dict[str, str | None]:
    """Return the keys that the module's options set. An option that is `None` is not managed.

    :param chassis: the current system-id.
    :raises InvalidValue: a value is not valid, or a key is given twice.
    """
    keys: dict[str, str | None] = {}
    for key in model.KEYS:
        value = params.get(key.option)
        if value is None:
            continue
        try:
            keys[key.key] = key.render(value) or None
        except ValueError as e:
            raise _invalid(key.option, str(e)) from e
    for name, value in (params.get("external_ids") or {}).items():
        if name in keys:
            raise _invalid(
                "external_ids", f'"{name}" is also set by the option {model.BY_KEY[name].option}', "set it only once"
            )
        keys[name] = _free_key(name, value, keys.get("system-id") or chassis)
    for name in ("system-id", "hostname"):
        if name in keys and keys[name] is None:
            raise _invalid(
                model.BY_KEY[name].option,
                f"empty, but Open vSwitch needs {name}",
                "set another value instead of removing it",
            )
    return keys


def _free_key(name: str, value: Any, chassis: str) -> str | None:
    """Return the text of a key from the option `external_ids`."""
    daemon = model.owner(name)
    if daemon:
        raise _invalid("external_ids", f'"{name}" is written by {daemon}', "remove it from the task")
    if value is None or value == "":
        return None
    key = model.find(name, chassis)
    try:
        text = syntax.map_text(value)
        return key.canonical(text) if key else text
    except ValueError as e:
        raise _invalid(f"external_ids.{name}", str(e)) from e


def _invalid(option: str, problem: str, remedy: str | None = None) -> InvalidValue:
    return InvalidValue(
        problem, option=option, remedy=remedy, table="Open_vSwitch", column="external_ids", object=option
    )


def validate(bridges: list[Mapping[str, Any]]) -> list[Mapping[str, Any]]:
    """Return the bridges with canonical values. `bond: none` becomes `separate_ports`.

    :raises InvalidValue: a name or an address is not valid, or an interface is listed twice.
    """
    seen: dict[str, str] = {}
    result: list[Mapping[str, Any]] = []
    for bridge in bridges:
        separate_ports = bridge.get("bond") == NO_BOND
        bond = None if separate_ports else bridge.get("bond")
        try:
            name = values.interface(bridge["name"])
            interfaces = [values.interface(interface) for interface in bridge.get("interfaces") or []]
            mac = values.mac(bridge["mac"]) if bridge.get("mac") else None
            devices = _devices(bridge.get("devices") or {}, interfaces)
            if bond and len(interfaces) < 2:
                raise ValueError(f"the bond of {name} needs at least two interfaces; add one, or remove bond")
            for interface in [name, *interfaces]:
                if interface in seen:
                    raise ValueError(f'"{interface}" is given twice, in bridge {seen[interface]} and in bridge {name}')
                seen[interface] = name
        except ValueError as e:
            raise InvalidValue(str(e), option="bridges", table="Bridge", object=bridge["name"]) from e
        canonical = {"interfaces": interfaces, "mac": mac, "devices": devices, "bond": bond}
        result.append({**bridge, **canonical, "separate_ports": separate_ports})
    return result


def _devices(devices: Mapping[str, Any], interfaces: list[str]) -> dict[str, str]:
    """Return the DPDK devices with canonical names of their interfaces."""
    result = {values.interface(name): str(device or "").strip() for name, device in devices.items()}
    for name, device in result.items():
        if name not in interfaces:
            raise ValueError(f'"{name}" has a device, but is not in the interfaces of the bridge; add it there')
        if not device:
            raise ValueError(f'"{name}" has an empty device; write its PCI address, for instance 0000:01:00.0')
    return result
