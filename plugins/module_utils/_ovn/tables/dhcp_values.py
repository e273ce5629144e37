# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The values of DHCP options, as OVN reads them.

ovn-northd copies them into the action of a logical flow. If ovn-controller cannot read one value there, it ignores the
whole flow, and clients get no address. So several addresses need braces, and a text needs double quotes; these checks
add them.
"""

from __future__ import annotations

import json
import re
from functools import partial

from . import syntax
from .forms import Check, Form, Number, unless

_STRING = r'"(?:[^"\\]|\\.)*"'
_STRINGS = re.compile(rf"\{{\s*{_STRING}(?:\s*,?\s*{_STRING})*\s*\}}")
_VARIABLE = re.compile(r"\^[A-Za-z_][A-Za-z_0-9]*")  # of Chassis_Template_Var


def _elements(text: str) -> list[str]:
    """Return the elements of a list with or without braces."""
    inner = text.strip()
    if inner.startswith("{") != inner.endswith("}"):
        raise ValueError(f'"{text}" has only one brace; OVN reads lists in the form {{192.0.2.1, 192.0.2.2}}')
    elements = (inner[1:-1] if inner.startswith("{") else inner).replace(",", " ").split()
    if not elements:
        raise ValueError("must not be empty; set it to null to remove it")
    return elements


def _several(check: Check, text: str) -> str:
    elements = [word if _VARIABLE.fullmatch(word) else check(word) for word in _elements(text)]
    if len({":" in word for word in elements if word[0] != "^"}) > 1:
        raise ValueError(f'"{text}" contains both IPv4 and IPv6 addresses')
    return elements[0] if len(elements) == 1 else f"{{{', '.join(elements)}}}"


def _routes(text: str) -> str:
    elements = _elements(text)
    if len(elements) % 2:
        raise ValueError(
            f'"{text}" must consist of networks, each followed by the address of its router, such as 10.2.0.0/16, '
            "10.1.0.1"
        )
    pairs = [
        f"{syntax.prefix(network)},{syntax.ipv4(router)}" for network, router in zip(elements[::2], elements[1::2])
    ]
    return f"{{{', '.join(pairs)}}}"


def _in_braces(write: Check) -> Form:
    return unless(r"/0\d|^\s*[^{\s][^{]*[,\s]\s*\S", write)  # several elements without braces


def _text(text: str) -> str:
    plain = text.strip()
    if plain.startswith("{") and not _STRINGS.fullmatch(plain):
        raise ValueError(f'"{text}" must be a string')
    if plain.startswith("{"):
        return plain
    if plain.startswith('"'):
        try:
            text = json.loads(plain)
        except ValueError:
            raise ValueError(f"{text} must be a string, with double quotes on both sides or on none") from None
    if len(text.encode()) > 255:
        raise ValueError(f'"{text[:20]}..." must have at most 255 bytes')
    return json.dumps(text, ensure_ascii=False)


def _domains(text: str) -> str:
    names = json.loads(_text(text)) if text.strip().startswith('"') else text
    return _text(",".join(name.strip() for name in names.split(",")))  # OVN would make a blank a part of the name


def _host(text: str) -> str:
    try:
        return syntax.ipv4(text)
    except ValueError:
        return _text(text)


def _server_id(text: str) -> str:
    return syntax.mac(text) if syntax.is_mac(text) else syntax.ipv4(text)


def _flag(text: str) -> str:
    values = {"true": "1", "false": "0", "1": "1", "0": "0"}
    if text.lower() not in values:
        raise ValueError(f'"{text}" must be true or false')
    return values[text.lower()]


addresses = _in_braces(partial(_several, syntax.ip))
ipv4_addresses = _in_braces(partial(_several, syntax.ipv4))
routes = _in_braces(_routes)  # networks, each followed by its router
string = unless(r'^\s*[^"{\s]', _text)
domains = Form(_domains)  # several domain names, separated by commas
host = Form(_host)  # an IPv4 address or a name
server_id = Form(_server_id)  # an IPv4 address, or a MAC address for DHCPv6
flag = Form(_flag)
uint8, uint16, uint32 = (Form(Number(0, 2**bits - 1, "a whole number")) for bits in (8, 16, 32))
seconds = Form(Number(0, 2**32 - 1, "a number of seconds"))
mtu = Form(Number(68, 65535, "a number of bytes"))
