# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
name: remotes
short_description: "Internal: OVSDB remotes for IP addresses"
version_added: 1.0.0
description:
  - Combines addresses and ports into connection methods, in the format of OVN's daemons and tools. IPv6 addresses get
    brackets.
author: The northbound.ovn authors (@northbound-ovn)
positional: _input, port
options:
  _input:
    description: IP addresses, with or without brackets.
    type: list
    elements: str
    required: true
  port:
    description: TCP port, or a list of ports.
    type: raw
    required: true
  tls:
    description: Use TLS instead of plain TCP.
    type: bool
    default: true
  passive:
    description: Return passive connection methods, on which a server listens, instead of active ones for clients.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show where clients reach the Northbound
  ansible.builtin.debug:
    msg: "{{ ['192.0.2.1', '2001:db8::1'] | northbound.ovn.remotes(6641) }}"
    # ['ssl:192.0.2.1:6641', 'ssl:[2001:db8::1]:6641']

- name: Show where the Northbound server listens
  ansible.builtin.debug:
    msg: "{{ ['2001:db8::1'] | northbound.ovn.remotes(6641, tls=false, passive=true) }}"
    # ['ptcp:6641:[2001:db8::1]']
"""

RETURN = r"""
_value:
  description: Connection method for each port and address.
  type: list
  elements: str
"""

import ipaddress
from collections.abc import Callable, Iterable
from typing import Any

from ansible.errors import AnsibleFilterError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.untrusted import returns_text


def remotes(addresses: Iterable[str], port: int | list[int], tls: bool = True, passive: bool = False) -> list[str]:
    """The connection method for each port and address."""
    if isinstance(addresses, (str, bytes)):
        raise AnsibleFilterError(f"northbound.ovn.remotes: {addresses!r} must be a list of addresses, not a string.")
    ports = port if isinstance(port, list) else [port]
    methods = []
    for number in ports:
        methods += [_remote(str(address), int(number), tls, passive) for address in addresses]
    return methods


def _remote(address: str, port: int, tls: bool, passive: bool) -> str:
    try:
        host = ipaddress.ip_address(address.strip("[]"))
    except ValueError as error:
        raise AnsibleFilterError(f"northbound.ovn.remotes: {address!r} is not a valid IPv4 or IPv6 address.") from error
    method = ("p" if passive else "") + ("ssl" if tls else "tcp")
    text = f"[{host}]" if host.version == 6 else str(host)
    return f"{method}:{port}:{text}" if passive else f"{method}:{text}:{port}"


class FilterModule:
    """What Ansible loads."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        return {"remotes": returns_text(remotes)}
