# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a cause in the words of the platform that owns the rows. Platforms undo changes that are made in OVN."""

from __future__ import annotations

import shlex
from dataclasses import replace
from typing import NamedTuple, Optional

from ...._ovn.fault import Code, Fault
from ..ends.internet import is_internet, version_of
from ..ends.phrases import service_name
from ..path.connection import ConnectionPath, PathPort
from ..path.trace import FlowRule, PacketTrace
from .kubernetes import in_words_of_cluster
from .network_rules import in_words_of_filter, in_words_of_network

_NEUTRON_DROPS = "neutron_pg_drop"  # the port group that drops what no security group allows
_INCUS = "incus_"  # the names of the port groups of Incus begin with this


class _MissingRule(NamedTuple):
    """What a rule must allow.

    :param arrives: whether the owner of the rules receives the packet. Otherwise it sends it.
    :param peer: the address of the other end; `None` for any host of the internet.
    """

    arrives: bool
    protocol: str
    port: Optional[int]
    peer: Optional[str]
    is_ipv6: bool

    @property
    def action(self) -> str:
        """What the owner of the rules cannot do."""
        service = service_name(self.protocol, self.port)
        peer = self.peer or "the internet"
        return f"receive {service} from {peer}" if self.arrives else f"send {service} to {peer}"


def in_words_of_owner(path: ConnectionPath, trace: PacketTrace, cause: Fault, is_reply: bool = False) -> Fault:
    """Return a cause with the remedy of the platform or task that owns the row; the same cause if none does.

    :param trace: that of the packet which the cause stops.
    """
    cause = in_words_of_cluster(path, trace, cause)
    if cause.code is Code.PORT_DISABLED:
        return _disabled_in_neutron(path, trace, cause)

    last = trace.decided_by
    if cause.code is Code.POLICY and last and last.rule:
        return in_words_of_filter(last.rule, cause, is_reply) or cause
    if cause.code is not Code.ACL or last is None or last.rule is None or last.rule.parent is None:
        return cause
    if last.rule.parent == _NEUTRON_DROPS:
        missing = _missing_rule(trace, last.rule)
        return _neutron_security_group(path.ports[last.outport if missing.arrives else last.inport], cause, missing)
    if last.rule.parent.startswith(_INCUS):
        return _incus_network_acl(cause, _missing_rule(trace, last.rule))
    return in_words_of_network(path, trace, last, cause, is_reply) or cause


def _missing_rule(trace: PacketTrace, acl: FlowRule) -> _MissingRule:
    arrives = "outport" in acl.columns["match"]
    peer = trace.source if arrives else trace.packet.destination
    return _MissingRule(
        arrives=arrives,
        protocol=trace.packet.protocol,
        port=trace.packet.destination_port,
        peer=None if is_internet(peer) else peer,
        is_ipv6=version_of(peer) == 6,
    )


def _disabled_in_neutron(path: ConnectionPath, trace: PacketTrace, cause: Fault) -> Fault:
    workloads = [path.sender, *path.receiving_ports_for(trace.destination)]
    disabled = [port for port in workloads if port.name in path.disabled]
    if not disabled or "neutron:port_name" not in disabled[0].external_ids:
        return cause
    port = disabled[0]
    return replace(
        cause,
        text=f"The port {_neutron_name(port)} is disabled.",
        remedy=f"openstack port set --enable {shlex.quote(port.name)}",
    )


def _neutron_name(port: PathPort) -> str:
    return port.external_ids.get("neutron:port_name") or port.name


def _neutron_security_group(port: PathPort, cause: Fault, missing: _MissingRule) -> Fault:
    """Return the cause if the security groups of a port do not allow the packet."""
    name = _neutron_name(port)
    groups = port.external_ids.get("neutron:security_group_ids", "").split()
    if not groups:
        return replace(
            cause,
            text=f"{name} has no security group, so it cannot {missing.action}.",
            remedy=f"openstack port set --security-group GROUP {shlex.quote(port.name)}",
        )

    if len(groups) == 1:
        text = f"The security group {groups[0]} does not let {name} {missing.action}."
    else:
        text = f"The security groups {' and '.join(groups)} do not let {name} {missing.action}."
    return replace(cause, text=text, remedy=_neutron_command(missing, groups[0]))


def _neutron_command(missing: _MissingRule, group: str) -> str:
    """Return the command that adds a rule to a security group."""
    command = ["openstack", "security", "group", "rule", "create", "--ingress" if missing.arrives else "--egress"]
    if missing.is_ipv6:
        command += ["--ethertype", "IPv6"]
    command += ["--protocol", "ipv6-icmp" if missing.is_ipv6 and missing.protocol == "icmp" else missing.protocol]
    if missing.port:
        command += ["--dst-port", str(missing.port)]
    if missing.peer:
        command += ["--remote-ip", missing.peer]
    return shlex.join([*command, group])


def _incus_network_acl(cause: Fault, missing: _MissingRule) -> Fault:
    """Return the cause if the network ACLs of an instance do not allow the packet."""
    command = ["incus network acl rule add ACL", "ingress" if missing.arrives else "egress", "action=allow"]
    if missing.port:
        command += [f"protocol={missing.protocol}", f"destination_port={missing.port}"]
    else:
        command.append("protocol=icmp6" if missing.is_ipv6 else "protocol=icmp4")
    if missing.peer:
        command.append(f"source={missing.peer}" if missing.arrives else f"destination={missing.peer}")

    instance = "receiver" if missing.arrives else "sender"
    return replace(
        cause,
        text=f"The network ACLs of Incus do not let the {instance} {missing.action}.",
        remedy=f"{' '.join(command)} - ACL is one of those in security.acls of the instance or its network.",
    )
