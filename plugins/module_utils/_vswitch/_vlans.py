# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The VLANs that the ports of a bridge transport. 0 stands for packets without a tag. Pure."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any, Optional

from ._finding import SOME, Finding


def carried(port: Mapping[str, Any]) -> Optional[list[int]]:
    """Return the VLANs of a row of the table Port; `None` for all."""
    own = [] if port["tag"] is None else [port["tag"]]
    mode = port["vlan_mode"] or ("access" if own else "trunk")
    if mode in ("access", "dot1q-tunnel"):
        return own or [0]
    return sorted({*port["trunks"], *(own if mode != "trunk" else ())}) if port["trunks"] else None


def excluded(vlans: Mapping[str, Sequence[int]], network: str, localnet: str, vlan: Optional[int]) -> Iterator[Finding]:
    """Yield a finding if no interface of a physical network transports the VLAN of a port of type localnet.

    :param vlans: those of the networks that do not transport all.
    """
    if network in vlans and (vlan or 0) not in vlans[network]:
        text = f'The interfaces of the physical network "{network}" do not transport {f"VLAN {vlan}" if vlan else "untagged packets"}, which {localnet} has.'
        seen = f"Their ports in Open vSwitch only have VLAN {', '.join(map(str, vlans[network][:10]))}."
        yield Finding(
            "wrong_vlan", text, seen, f"Correct tag and trunks of these ports (ovs-vsctl list Port), or the tag of {localnet}.", SOME, network=network
        )
