# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values of load balancers: virtual addresses, backends, and the switch ports of backends."""

from __future__ import annotations

import re
from contextlib import suppress

from . import syntax
from .forms import Form, unless

_TEMPLATE = re.compile(r"\^[\w.-]+(?::(?:\^[\w.-]+|[0-9]+))?")  # variables of Chassis_Template_Var
_ADDRESS = re.compile(r"\[([^\]]*)\](?::([0-9]+))?|([^:\s]+)(?::([0-9]+))?|(\S+)")


def vip(text: str) -> str:
    """A virtual or backend address of a load balancer: `ADDRESS` or `ADDRESS:PORT`, IPv6 with a port in brackets."""
    if _TEMPLATE.fullmatch(text):
        return text
    match = _ADDRESS.fullmatch(text)
    if not match:
        raise ValueError(
            f'"{text}" is not a valid address with an optional port, such as 192.0.2.1:80 or [2001:db8::1]:80'
        )
    address = syntax.ip(match[1] or match[3] or match[5] or "")
    port = match[2] or match[4]
    if port is None:
        return address
    if not 1 <= int(port) <= 65535:
        raise ValueError(f'"{text}": port {port} must be between 1 and 65535')
    return f"[{address}]:{int(port)}" if ":" in address else f"{address}:{int(port)}"


def canonical_vip(text: str) -> str:
    """Return the canonical form of a stored virtual address, or an invalid one unchanged."""
    try:
        return vip(text)
    except ValueError:
        return text


def mapping_keys(text: str) -> list[str]:
    """Return the keys that ovn-northd searches in `ip_port_mappings` for the backends of a virtual address."""
    keys = []
    for backend in text.split(","):
        match = _ADDRESS.fullmatch(backend.strip())
        if match:
            with suppress(ValueError):  # a template variable, or an address that OVN ignores
                keys.append(_mapped_address(match[1] or match[3] or match[5] or ""))
    return keys


def _backends(text: str) -> str:
    return ",".join(vip(part.strip()) for part in text.split(",")) if text.strip() else ""


def _mapped_address(text: str) -> str:
    address = syntax.ip(text[1:-1] if text.startswith("[") and text.endswith("]") else text)
    return f"[{address}]" if ":" in address else address


def _port_mapping(text: str) -> str:
    port, _colon, source = text.strip().partition(":")
    if not port or text.strip().endswith(":"):
        raise ValueError(
            f'"{text}" must be a switch port and a source address, such as web-1:10.1.0.2 or web-1:[2001:db8::2]'
        )
    if not source:
        return port
    try:
        return f"{port}:{_mapped_address(source)}"
    except ValueError:
        address, _colon, zone = source.rpartition(":")
        return f"{port}:{_mapped_address(address or source)}:{zone}"


backends = unless(r"\s|\[[0-9.]+\]", _backends)  # the backends of one virtual address, in their order; may be empty
vip_key = Form(vip)  # a virtual address, which ovn-northd compares with that of health checks as text
# a key of ip_port_mappings, which ovn-northd searches as text, with IPv6 addresses in brackets
mapped_address = Form(_mapped_address)
# PORT:ADDRESS, or PORT:ADDRESS:ZONE, or PORT without health checks
port_mapping = unless(r"^\s|\s$|^[^:]*:[^\[]*:[^\[]*:", _port_mapping)
