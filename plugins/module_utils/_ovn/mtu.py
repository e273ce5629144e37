# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The largest packets of workloads that fit into the tunnels between chassis. Pure."""

from __future__ import annotations

import json
import re
from collections.abc import Collection, Sequence
from typing import Any, Optional

# Bytes that a tunnel type adds to a packet of a workload, over IPv4: inner Ethernet header, IP, transport, tunnel
# header. STT segments large frames itself, so that any size fits.
OVERHEAD = {"geneve": 14 + 20 + 8 + 8 + 8, "vxlan": 14 + 20 + 8 + 8, "stt": 0}
ETHERNET = 1500  # the MTU of an ordinary network
IPV6 = 20  # additional bytes over IPv6
IPSEC = 8 + 8 + 8 + 2 + 16  # of ESP with AES-GCM in UDP: UDP, header, initialization vector, trailer, integrity check
UNDERLAY = "northbound.ovn:underlay_mtu="  # in ovn-cms-options, which ovn-controller copies to the Southbound
PREFERENCE = ("geneve", "stt", "vxlan")  # two chassis use the first type that both have
_RECORDED = re.compile("[1-9][0-9]{3,4}")


def overhead(types: Sequence[str], ips: Collection[str]) -> int:
    """Return the overhead of the tunnel type that chassis prefer among these."""
    added = OVERHEAD[min(types, key=PREFERENCE.index)]
    if any(":" in ip for ip in ips):
        added += IPV6
    return added


def recorded_underlay(cms_options: Collection[str]) -> int:
    """Return the MTU of the underlay of a chassis. The role ovn_controller records it unless it is 1500."""
    texts = [option.removeprefix(UNDERLAY) for option in cms_options if option.startswith(UNDERLAY)]
    return min((int(text) for text in texts if _RECORDED.fullmatch(text)), default=ETHERNET)


def for_workloads(underlay: int, types: Sequence[str], ips: Collection[str], encrypted: bool) -> int:
    """Return the largest MTU of workloads whose packets fit into the tunnels."""
    added = overhead(types, ips)
    if encrypted and added:
        added += IPSEC + underlay % 4  # ESP fills packets up to a multiple of 4 bytes
    return underlay - added


def limits(addresses: str, types: Sequence[str], ips: Collection[str], encrypted: bool) -> Optional[dict[str, int]]:
    """Return the MTU of the underlay, the bytes of the encapsulation, and the largest MTU for workloads.

    :param addresses: the output of `ip -json address show`.
    :returns: `None` if no interface has one of `ips`.
    """
    links = [link for link in json.loads(addresses or "[]") if link and _has_address(link, ips)]
    known = [kind for kind in types if kind in PREFERENCE]
    if not links or not known:
        return None
    underlay = min(int(link["mtu"]) for link in links)
    workloads = for_workloads(underlay, known, ips, encrypted)
    return {"underlay": underlay, "encapsulation": underlay - workloads, "workloads": workloads}


def _has_address(link: dict[str, Any], ips: Collection[str]) -> bool:
    return any(entry.get("local") in ips for entry in link.get("addr_info", []))
