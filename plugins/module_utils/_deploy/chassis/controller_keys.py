# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of Open_vSwitch.external_ids that ovn-controller reads, and those that only daemons write."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Any, Union

from ..._ovn.tables.releases import parse_version
from . import controller_values as v

_RECORD = "northbound.ovn"

Kind = Union[v.Text, v.Flag, v.IntegerValue, v.Csv, v.Pairs]


def release(text: str) -> tuple[int, int]:
    """Return the major and minor number of a release, for comparisons."""
    major, minor = (*parse_version(text), 0)[:2]
    return major, minor


@dataclass(frozen=True)
class ControllerKey:
    """One key of external_ids.

    :param option: the option of the module `chassis`.
    :param key: the name in external_ids.
    :param kind: the type of the value.
    :param per_chassis: whether `KEY-SYSTEM_ID` overrides the key.
    :param since: the first OVN release that reads the key, after the updates of earlier releases that also do.
    :param until: the last OVN release that reads the key.
    :param foreign: whether Open vSwitch itself also uses the key, so that it stays when the chassis is removed.
    :param shared: whether the value is a list to which other programs add items of their own.
    """

    option: str
    key: str
    kind: Kind
    per_chassis: bool = True
    since: str = ""
    until: str = ""
    foreign: bool = False
    shared: bool = False

    @property
    def record(self) -> str:
        """Return the key in which the module records the items of a shared list that a task has listed."""
        return f"{_RECORD}:{self.key}"

    def name_of(self, item: str) -> str:
        """Return what identifies an item of a shared list: the first part of a pair, or the name in NAME=VALUE."""
        separator = self.kind.separator if isinstance(self.kind, v.Pairs) else "="
        return item.partition(separator)[0]

    def __post_init__(self) -> None:
        if not re.fullmatch(r"[a-z][a-z0-9_]*", self.option) or not re.fullmatch(r"[a-z][a-z0-9_-]*", self.key):
            raise ValueError(f"{self.key}: option and key must consist of lower-case letters, digits, and _ or -")
        if self.since and self.until and release(self.since) > release(self.until):
            raise ValueError(f"{self.key}: until {self.until} must not be before since {self.since}")

    def render(self, value: Any) -> str:
        """Return the canonical text for the option's value, empty to remove the key.

        :raises ValueError: the value is not valid.
        """
        return self.kind.render(value)

    def canonical(self, text: str) -> str:
        """Return the canonical form of a text.

        :raises ValueError: the text is not valid.
        """
        return self.kind.render(self.kind.parse(text))

    def read_by(self, version: str) -> bool:
        """Return whether ovn-controller of a version, such as `23.03.1`, reads the key."""
        now = parse_version(version)
        starts = [parse_version(first) for first in self.since.split()]
        start = next((first for first in starts if first[:2] == now[:2]), starts[-1] if starts else ())
        return start <= now and not (self.until and release(version) > release(self.until))

    def same(self, one: str, other: str) -> bool:
        """Return whether two texts have the same meaning for ovn-controller. An invalid text only equals itself."""
        if one == other:
            return True
        try:
            a, b = (self.kind.parse(self.canonical(text)) for text in (one, other))
        except ValueError:
            return False
        return sorted(a) == sorted(b) if isinstance(a, list) and isinstance(b, list) else bool(a == b)


_PROBE = v.IntegerValue(least=1000, zero=True)
_COUNT = v.IntegerValue(most=(1 << 32) - 1)

KEYS: tuple[ControllerKey, ...] = (
    ControllerKey("system_id", "system-id", v.Text(v.system_id), per_chassis=False, foreign=True),
    ControllerKey("hostname", "hostname", v.Text(), foreign=True),
    ControllerKey("remotes", "ovn-remote", v.Csv(v.remote)),
    ControllerKey("remote_probe_interval", "ovn-remote-probe-interval", _PROBE),
    ControllerKey("monitor_all", "ovn-monitor-all", v.Flag()),
    ControllerKey("encap_types", "ovn-encap-type", v.Csv(choices=("geneve", "vxlan", "stt"))),
    ControllerKey("encap_ips", "ovn-encap-ip", v.Csv(v.ip)),
    ControllerKey("encap_ip_default", "ovn-encap-ip-default", v.Text(v.ip), since="24.09"),
    ControllerKey("encap_df_default", "ovn-encap-df_default", v.Flag(), since="22.09"),
    ControllerKey("encap_csum", "ovn-encap-csum", v.Flag()),
    ControllerKey("encap_tos", "ovn-encap-tos", v.Text(v.tos)),
    ControllerKey("enable_flow_based_tunnels", "ovn-enable-flow-based-tunnels", v.Flag(), since="26.03"),
    ControllerKey("bridge", "ovn-bridge", v.Text(v.interface)),
    ControllerKey("bridge_datapath_type", "ovn-bridge-datapath-type", v.Text(choices=("system", "netdev"))),
    ControllerKey("bridge_mappings", "ovn-bridge-mappings", v.Pairs(v.name, v.interface), shared=True),
    ControllerKey("bridge_remote", "ovn-bridge-remote", v.Text(v.remote), per_chassis=False, since="24.09"),
    ControllerKey(
        "bridge_remote_probe_interval", "ovn-bridge-remote-probe-interval", _PROBE, per_chassis=False, since="24.09"
    ),
    ControllerKey("chassis_mac_mappings", "ovn-chassis-mac-mappings", v.Pairs(v.name, v.mac), shared=True),
    ControllerKey("cms_options", "ovn-cms-options", v.Csv(), shared=True),
    ControllerKey("transport_zones", "ovn-transport-zones", v.Csv(), shared=True),
    ControllerKey("is_interconn", "ovn-is-interconn", v.Flag()),
    ControllerKey("match_northd_version", "ovn-match-northd-version", v.Flag()),
    ControllerKey("cleanup_on_exit", "ovn-cleanup-on-exit", v.Flag(), since="25.09"),
    ControllerKey("enable_lflow_cache", "ovn-enable-lflow-cache", v.Flag()),
    ControllerKey("limit_lflow_cache", "ovn-limit-lflow-cache", _COUNT),
    ControllerKey("memlimit_lflow_cache_kb", "ovn-memlimit-lflow-cache-kb", _COUNT),
    ControllerKey("trim_limit_lflow_cache", "ovn-trim-limit-lflow-cache", _COUNT),
    ControllerKey("trim_wmark_perc_lflow_cache", "ovn-trim-wmark-perc-lflow-cache", v.IntegerValue(most=100)),
    ControllerKey("trim_timeout_ms", "ovn-trim-timeout-ms", _COUNT),
    ControllerKey(
        "garp_max_timeout_sec",
        "garp-max-timeout-sec",
        v.IntegerValue(),
        per_chassis=False,
        since="22.03.6 23.03.3 23.06.3 23.09",
    ),
    ControllerKey(
        "arp_nd_max_timeout_sec", "arp-nd-max-timeout-sec", v.IntegerValue(), per_chassis=False, since="25.03"
    ),
    ControllerKey("ct_zone_range", "ct-zone-range", v.Text(v.zone_range), since="24.09"),
    ControllerKey(
        "dynamic_routing_port_mapping",
        "dynamic-routing-port-mapping",
        v.Pairs(v.name, v.interface, "="),
        per_chassis=False,
        since="25.03",
        shared=True,
    ),
    ControllerKey("evpn_vxlan_ports", "ovn-evpn-vxlan-ports", v.Csv(numbers=v.IntegerValue(1, 65535)), since="25.09"),
    ControllerKey("evpn_local_ip", "ovn-evpn-local-ip", v.Csv(v.evpn_ip), since="25.09"),
    ControllerKey("openflow_probe_interval", "ovn-openflow-probe-interval", v.IntegerValue(), until="23.09"),
    ControllerKey(
        "ofctrl_wait_before_clear",
        "ovn-ofctrl-wait-before-clear",
        v.IntegerValue(),
        per_chassis=False,
        since="22.03.2",
        until="25.03",
    ),
    ControllerKey("set_local_ip", "ovn-set-local-ip", v.Flag(), until="24.03"),
)

BY_OPTION = {key.option: key for key in KEYS}
BY_KEY = {key.key: key for key in KEYS}
if not len(KEYS) == len(BY_OPTION) == len(BY_KEY):
    raise ValueError("KEYS: an option or a key is declared twice")

STT_UNTIL = "25.03"  # the last release whose ovn-controller creates STT tunnels

# keys that only one program writes, and this program
_OWNED = (
    (rf"{re.escape(_RECORD)}:.*", "the chassis module"),
    (r"rundir", "Open vSwitch's start script"),
    (r"ovn-managed-flow-restore-wait", "OVN"),
    (r"ovn-startup-ts", "ovn-controller"),
    (r"ovn-nb-cfg(-.*)?", "ovn-controller"),
    (r"ovn-installed(-ts)?", "ovn-controller"),
    (r"ovn-chassis-idx-.*", "ovn-controller"),
    (r"ct-zone-(?!range(-|$)).*", "ovn-controller"),
)


def owner(key: str) -> str:
    """Return the program that writes a key, or an empty string for a key that users may set."""
    for pattern, program in _OWNED:
        if re.fullmatch(pattern, key):
            return program
    return ""


def find(name: str, chassis: str) -> ControllerKey | None:
    """Return the key with this name, or the key that a name `KEY-SYSTEM_ID` overrides for this chassis."""
    base = name[: -len(chassis) - 1] if chassis and name.endswith(f"-{chassis}") else ""
    overridden = BY_KEY.get(base)
    return BY_KEY.get(name) or (overridden if overridden and overridden.per_chassis else None)
