# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Copp: rate limits for packets that ovn-controller itself processes."""

from __future__ import annotations

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity
from .keys import Key

# The schema allows any key; ovn-northd uses these.
PROTOCOLS = (
    "arp",
    "arp-resolve",
    "bfd",
    "dhcpv4-opts",
    "dhcpv4-relay",
    "dhcpv6-opts",
    "dns",
    "event-elb",
    "icmp4-error",
    "icmp6-error",
    "igmp",
    "nd-na",
    "nd-ns",
    "nd-ns-resolve",
    "nd-ra-opts",
    "reject",
    "svc-monitor",
    "tcp-reset",
)
_METERS = {**dict.fromkeys(PROTOCOLS, Key(syntax.meter_name)), "dhcpv4-relay": Key(syntax.meter_name, "25.09")}

COPP = Entity(
    table="Copp",
    identity=("name",),
    unique=True,
    columns=(
        Column("name", check=syntax.non_empty),
        Column("meters", "dict", choices=PROTOCOLS, check=syntax.meter_name, keys=_METERS),
        EXTERNAL_IDS,
    ),
)
