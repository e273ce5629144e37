# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Another order or spelling of a definition changes no row."""

from __future__ import annotations

import random
import re
from collections.abc import Callable, Sequence
from copy import deepcopy
from ipaddress import IPv6Address
from typing import Any

from ansible_collections.northbound.ovn.tests.support.meaning.network import Options
from ansible_collections.northbound.ovn.tests.support.meaning.places import kind_of, places_in, value_at
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.runner import run_module

# Gets the kind of a place and its value. Returns a value that means the same.
Spelling = Callable[[str, Any, random.Random], Any]

_ROUNDS = 3
_RULE = r"security_groups\.\*\.\*"
_ENDS = rf"{_RULE}\.(from|to|except)"
_END = rf"{_ENDS}(\.\*)?"
_SHARED_ADDRESS = r"workloads\.\*\.port_security\.\*"
_IPV6_ADDRESS = re.compile(r"[0-9a-f]*:[0-9a-f:]*")
_SYNONYMS = {"group": "groups", "subnet": "subnets", "workload": "workloads"}
_SYNONYMS |= {plural: singular for singular, plural in _SYNONYMS.items()}
_PROTOCOL_NUMBERS = {"tcp": 6, "udp": 17}
_DEFAULTS: dict[str, Options] = {
    "uplink": {"mtu": 1500},
    "unmatched": {"action": "drop", "log": False, "rate": 20},
    "subnets.*": {"isolated": False, "dhcp": True},
    "subnets.*.outside": {"ipv4": "nat", "ipv6": "nat"},
    "workloads.*": {"port_security": True, "on_demand": False},
    "load_balancers.*": {"protocol": "tcp", "health_check": True, "address": "auto"},
    "security_groups.*.*": {"action": "allow", "log": False},
}


def judge_spellings(verdicts: Verdicts, remotes: Options, definition: Options, chance: random.Random) -> None:
    """Check a definition that is already applied in other spellings. If one changes a row, name its kind."""
    for _round in range(_ROUNDS):
        change = _change(remotes, _respelled(definition, SPELLINGS, chance, 0.5))
        if change:
            names = [one.__name__ for one in SPELLINGS if _change(remotes, _respelled(definition, [one], chance, 1))]
            change = f"{names}: {change}"
        verdicts.add("spelling", not change, change)


def _change(remotes: Options, definition: Options) -> str:
    """Return what the module would change, or why it fails."""
    result = run_module("network", {**remotes, **definition}, check=True, diff=False, fails=None, warnings=True)
    if result.get("failed"):
        return str(result["msg"])
    if result["changed"]:
        return f"{result['counts']} {result['changes']}"
    return ""


def _respelled(definition: Options, spellings: Sequence[Spelling], chance: random.Random, share: float) -> Options:
    """Apply each spelling to a share of the values."""
    other = deepcopy(definition)
    for place in list(places_in(other)):
        parent = value_at(other, place[:-1])
        for spelling in spellings:
            if chance.random() < share:
                parent[place[-1]] = spelling(kind_of(place), parent[place[-1]], chance)
    return other


def order_of_keys(_kind: str, value: Any, chance: random.Random) -> Any:
    if isinstance(value, dict):
        return dict(chance.sample(list(value.items()), len(value)))
    return value


def order_of_rules(kind: str, value: Any, chance: random.Random) -> Any:
    if kind == "security_groups.*":
        return chance.sample(value, len(value))
    return value


def order_of_values(kind: str, value: Any, _chance: random.Random) -> Any:
    """The lists whose order counts, `chassis` and `dns`, have at most one value."""
    if isinstance(value, list) and kind != "security_groups.*":
        return value[::-1]
    return value


def repeated_value(kind: str, value: Any, chance: random.Random) -> Any:
    is_set = re.fullmatch(rf"{_ENDS}|{_RULE}\.ports|workloads\.\*\.(groups|port_security)", kind)
    if is_set and isinstance(value, list) and value:
        return [*value, chance.choice(value)]
    return value


def single_value(kind: str, value: Any, _chance: random.Random) -> Any:
    if isinstance(value, list) and len(value) == 1 and not kind.startswith("document"):
        return value[0]
    return value


def host_prefix(kind: str, value: Any, _chance: random.Random) -> Any:
    """Add or remove `/32` and `/128`. In `port_security`, an address with its subnet's prefix is one address too."""
    is_shared = re.fullmatch(_SHARED_ADDRESS, kind)
    is_in_rule = re.fullmatch(rf"{_END}(\.addresses\.\*)?", kind)
    if not (is_shared or is_in_rule) or not isinstance(value, str) or value == "internet":
        return value
    address, _slash, length = value.partition("/")
    host_length = "128" if ":" in address else "32"
    if not length:
        return f"{address}/{host_length}"
    if is_shared or length == host_length:
        return address
    return value


def long_ipv6_address(_kind: str, value: Any, _chance: random.Random) -> Any:
    if isinstance(value, str):
        return _IPV6_ADDRESS.sub(lambda found: IPv6Address(found[0]).exploded.upper(), value)
    return value


def synonym(kind: str, value: Any, _chance: random.Random) -> Any:
    if not re.fullmatch(_END, kind) or isinstance(value, list):
        return value
    if value == "internet":
        return {"internet": True}
    if isinstance(value, str):
        return {"addresses": value}
    return {_SYNONYMS.get(key, key): names for key, names in value.items()}


def number_as_string(kind: str, value: Any, _chance: random.Random) -> Any:
    if isinstance(value, int) and not isinstance(value, bool) and not kind.startswith("document"):
        return str(value)
    return value


def protocol_number(kind: str, value: Any, _chance: random.Random) -> Any:
    if re.fullmatch(rf"{_RULE}\.protocol", kind):
        return _PROTOCOL_NUMBERS.get(value, value)
    return value


def default_value(kind: str, value: Any, chance: random.Random) -> Any:
    """Write a default that was omitted, or omit one that was written."""
    if kind == "workloads.*.forward":
        return {port if "/" in port else f"{port}/tcp": inner for port, inner in value.items()}
    if kind not in _DEFAULTS or not isinstance(value, dict):
        return value
    key, default = chance.choice(list(_DEFAULTS[kind].items()))
    if key not in value:
        return {**value, key: default}
    if value[key] == default:
        return {other: given for other, given in value.items() if other != key}
    return value


# A spelling that changes the type of a value comes after those that read the value.
SPELLINGS: tuple[Spelling, ...] = (
    order_of_keys,
    order_of_rules,
    order_of_values,
    repeated_value,
    host_prefix,
    long_ipv6_address,
    default_value,
    synonym,
    number_as_string,
    protocol_number,
    single_value,
)
