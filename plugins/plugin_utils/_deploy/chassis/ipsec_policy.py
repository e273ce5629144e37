# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan the kernel's IPsec policy that blocks the unencrypted tunnel packets of one chassis."""

from __future__ import annotations

import errno
import json
from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.tunnels import peer

_PORTS = {"geneve": 6081, "vxlan": 4789}
_POLICIES_PER_PORT = 4  # two directions and two IP versions


class SwitchInterface(NamedTuple):
    """An Open vSwitch interface.

    :param is_chassis_tunnel: whether ovn-controller has created it as a tunnel to another chassis.
    """

    name: str
    type: str
    options: Mapping[str, str]
    is_chassis_tunnel: bool

    @property
    def is_encrypted(self) -> bool:
        """Whether it has one of the options for which the Open vSwitch IPsec daemon encrypts a tunnel."""
        return any(key in self.options for key in ("psk", "remote_name", "remote_cert"))

    @property
    def udp_port(self) -> str:
        """The destination port of a Geneve or VXLAN tunnel; empty for other interfaces."""
        if self.type not in _PORTS:
            return ""
        return self.options.get("dst_port", str(_PORTS[self.type]))


class Switch(NamedTuple):
    """The tunnel settings in the Open vSwitch database."""

    encap_types: Sequence[str] = ()
    interfaces: Sequence[SwitchInterface] = ()


def ipsec_policy(
    switch: Mapping[str, Any],
    policies: Sequence[str],
    planned_types: Sequence[str],
    has_evpn: bool,
    vteps: Sequence[str],
) -> dict[str, Any]:
    """Return the ports to block, whether the chassis must wait for the site, and the refusals.

    :param switch: the result of the `ovs-vsctl` command in the role's `plan_policy.yml`.
    :param policies: the role's policies in the kernel, one on each line.
    :param planned_types: the tunnel types that the chassis is about to get.
    """
    is_unknown = switch["rc"] not in (0, errno.ENOENT)  # a host without ovs-vsctl has no tunnels
    if is_unknown and not planned_types:
        return {"refusals": [f"The tunnels cannot be read. Start Open vSwitch, and run this again: {switch['stderr']}"]}

    current = _parse(switch.get("stdout", ""))
    types = {*current.encap_types, *planned_types} or {"geneve"}
    blocked_ports = [port for name, port in _PORTS.items() if name in types]
    tunnels = [interface for interface in current.interfaces if interface.is_chassis_tunnel]
    has_clear_tunnels = not all(tunnel.is_encrypted for tunnel in tunnels)
    is_encrypted = bool(policies) or any(tunnel.is_encrypted for tunnel in tunnels)

    refusals = list(_unsupported_types(types, has_evpn))
    refusals += _other_tunnels(current, blocked_ports)
    if vteps and not is_encrypted:
        refusals.append(
            f"ovn_ipsec: hardware VTEPs cannot encrypt their tunnels, so the switches of {few(vteps)} would be cut "
            "off. Set ovn_ipsec to false, or remove the VTEPs."
        )
    return {
        "refusals": refusals,
        "blocked_ports": blocked_ports,
        "open_ports": [port for port in _PORTS.values() if port not in blocked_ports],
        "has_clear_tunnels": has_clear_tunnels,
        "waits": not policies and (has_clear_tunnels or is_unknown),
        "is_incomplete": len(policies) != _POLICIES_PER_PORT * len(blocked_ports),
    }


def _parse(output: str) -> Switch:
    if not output:
        return Switch()
    [[settings]], ports, rows = (json.loads(line)["data"] for line in output.splitlines())
    encap_types = _ovsdb_map(settings).get("ovn-encap-type", "").replace(",", " ").split()
    chassis_tunnels = {name for name, external_ids in ports if peer(_ovsdb_map(external_ids))}
    interfaces = []
    for name, interface_type, options in rows:
        interfaces.append(SwitchInterface(name, interface_type, _ovsdb_map(options), name in chassis_tunnels))
    return Switch(encap_types, interfaces)


def _ovsdb_map(value: Sequence[Any]) -> dict[str, str]:
    _tag, pairs = value
    return dict(pairs)


def _unsupported_types(types: Collection[str], has_evpn: bool) -> Iterator[str]:
    if "stt" in types:
        yield "ovn_ipsec: Open vSwitch cannot encrypt STT tunnels. Change to Geneve, or set ovn_ipsec to false."
    if "vxlan" in types and has_evpn:
        yield (
            "ovn_ipsec: unencrypted VXLAN packets would be blocked, including those of EVPN. Use only Geneve between "
            "the chassis, or set ovn_ipsec to false."
        )


def _other_tunnels(switch: Switch, blocked_ports: Sequence[int]) -> Iterator[str]:
    """Refuse to cut off other Open vSwitch tunnels. Linux devices cannot share a UDP port with Open vSwitch."""
    for interface in switch.interfaces:
        if interface.is_chassis_tunnel or interface.is_encrypted:
            continue
        if interface.udp_port in map(str, blocked_ports):
            yield (
                f"ovn_ipsec: unencrypted packets on {interface.udp_port}/udp would be blocked, including those of the "
                f"Open vSwitch interface {interface.name}. Give it another options:dst_port, or remove it."
            )
