# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describe a cause in the words of Neutron or Incus if the rows are theirs. They undo changes that are made in OVN."""

from __future__ import annotations

import shlex
from dataclasses import replace
from typing import NamedTuple, Optional

from ..._ovn.fault import Code, Fault
from .cluster_causes import in_words_of_cluster
from .default_deny import without_rule
from .hops import Row, Way
from .internet import OUTSIDE

_NEUTRON_DROPS = "neutron_pg_drop"  # the port group that drops what no security group allows
_INCUS = "incus_"  # the names of the port groups of Incus begin with this


class _Missing(NamedTuple):
    """What a rule must allow.

    :param arrives: whether the owner of the rules receives the packet. Otherwise it sends it.
    :param other: the address of the other end; `None` for any host of the internet.
    """

    arrives: bool
    protocol: str
    port: Optional[int]
    other: Optional[str]
    is_ipv6: bool

    @property
    def words(self) -> str:
        """What the owner of the rules cannot do."""
        service = f"{self.protocol} {self.port}" if self.port else self.protocol
        return f"{f'receive {service} from' if self.arrives else f'send {service} to'} {self.other or 'the internet'}"


def in_words_of_owner(way: Way, cause: Fault, is_reply: bool = False) -> Fault:
    """Return a cause with the remedy of the platform or task that owns the row; the same cause if none does."""
    cause = in_words_of_cluster(way, cause)
    disabled = [port for port in (way.ports[way.sender], *way.needed) if port["logical_port"] in way.disabled]
    if cause.code == Code.PORT_DISABLED and disabled:
        return _disabled(disabled[0], cause)
    last = way.traced["decided_by"]  # `None` if the cause concerns another packet, such as the reply
    row: Optional[Row] = last["row"] if last and cause.code == Code.ACL else None
    if row is None or row["of"] is None:
        return cause
    if row["of"]["name"] == _NEUTRON_DROPS:
        return _security_group(way, cause, _missing(way, row["row"]["match"]))
    if row["of"]["name"].startswith(_INCUS):
        return _network_acl(cause, _missing(way, row["row"]["match"]))
    return (without_rule(way, cause, is_reply) if row["table"] == "ACL" else None) or cause


def _missing(way: Way, match: str) -> _Missing:
    packet, arrives = way.traced["packet"], "outport" in match
    translated = [change["address"] for change in way.traced["nat"] if change["type"] == "snat"]
    other = [packet["source"], *translated][-1] if arrives else packet["destination"]
    return _Missing(
        arrives,
        packet["protocol"],
        packet["destination_port"],
        None if other in OUTSIDE.values() else other,
        ":" in other,
    )


def _disabled(port: Row, cause: Fault) -> Fault:
    name = port["external_ids"].get("neutron:port_name")
    if name is None:
        return cause
    remedy = f"openstack port set --enable {shlex.quote(port['logical_port'])}"
    return replace(cause, text=f"The port {name or port['logical_port']} is disabled.", remedy=remedy)


def _security_group(way: Way, cause: Fault, missing: _Missing) -> Fault:
    """Return the cause if the security groups of a port do not allow the packet."""
    port = way.ports[way.traced["decided_by"]["outport" if missing.arrives else "inport"]]
    name = port["external_ids"].get("neutron:port_name") or port["logical_port"]
    groups = port["external_ids"].get("neutron:security_group_ids", "").split()
    if not groups:
        remedy = f"openstack port set --security-group GROUP {shlex.quote(port['logical_port'])}"
        return replace(cause, text=f"{name} has no security group, so it cannot {missing.words}.", remedy=remedy)
    several = f"security groups {' and '.join(groups)} do" if groups[1:] else f"security group {groups[0]} does"
    options = ["--ingress" if missing.arrives else "--egress", *(["--ethertype", "IPv6"] if missing.is_ipv6 else [])]
    options += ["--protocol", "ipv6-icmp" if missing.is_ipv6 and missing.protocol == "icmp" else missing.protocol]
    options += ["--dst-port", str(missing.port)] if missing.port else []
    options += ["--remote-ip", missing.other] if missing.other else []
    remedy = shlex.join(["openstack", "security", "group", "rule", "create", *options, groups[0]])
    return replace(cause, text=f"The {several} not let {name} {missing.words}.", remedy=remedy)


def _network_acl(cause: Fault, missing: _Missing) -> Fault:
    """Return the cause if the network ACLs of an instance do not allow the packet."""
    direction, end, who = ("ingress", "source", "receiver") if missing.arrives else ("egress", "destination", "sender")
    protocol = missing.protocol if missing.port else "icmp6" if missing.is_ipv6 else "icmp4"
    options = [
        f"protocol={protocol}",
        *([f"destination_port={missing.port}"] if missing.port else []),
        *([f"{end}={missing.other}"] if missing.other else []),
    ]
    remedy = f"incus network acl rule add ACL {direction} action=allow {' '.join(options)}"
    where = "ACL is one of those in security.acls of the instance or its network."
    return replace(
        cause, text=f"The network ACLs of Incus do not let the {who} {missing.words}.", remedy=f"{remedy} - {where}"
    )
