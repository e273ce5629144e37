# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection: the addresses on which the servers of a database listen, or to which they connect."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Column, Entity, Likeness, Parent, Similar

_HOST = r"(?:\[[^\[\]\s]+\]|[^\[\]:/\s]+)"
_TARGET = re.compile(
    rf"p?unix:\S+|(?P<active>tcp|ssl):(?P<host>{_HOST})(?::(?P<port>\d+))?|(?P<passive>ptcp|pssl):(?P<listen>\d+)?(?::(?P<local>{_HOST}))?"
)


def target(text: str) -> str:
    """Return a connection method of ovsdb-server, such as `ptcp:6641`, `ssl:192.0.2.1:6640` or `punix:/PATH`."""
    match = _TARGET.fullmatch(text)
    if not match:
        raise ValueError(
            f'"{text}" is not a valid connection method. To listen, write pssl:PORT[:ADDRESS], '
            "ptcp:PORT[:ADDRESS] or punix:/PATH; "
            "to connect, ssl:HOST:PORT, tcp:HOST:PORT or unix:/PATH. Write IPv6 addresses in square brackets"
        )
    if match["active"]:
        return f"{match['active']}:{_host(match['host'])}{_port(match['port'], 1)}"
    if match["passive"]:
        where = f":{_host(match['local'])}" if match["local"] else ""
        return f"{match['passive']}{_port(match['listen'], 0) or ':'}{where}"
    return text


def _host(text: str) -> str:
    if text.startswith("["):
        address, percent, zone = text[1:-1].partition("%")
        if ":" not in address:
            raise ValueError(f'"{text}": only IPv6 addresses are written in brackets')
        return f"[{syntax.ip(address)}{percent}{zone}]"
    return syntax.ipv4(text) if re.fullmatch(r"[\d.]+", text) else text


def _port(text: str | None, least: int) -> str:
    if text is None:
        return ""
    if not least <= int(text) <= 65535:
        raise ValueError(f"port {text} must be between {least} and 65535")
    return f":{int(text)}"


def listening_port(text: str) -> str:
    """Return the TCP port on which a target listens; empty if it names none."""
    match = _TARGET.fullmatch(text)
    return (match["listen"] or "") if match else ""


def _has_other_protocol(desired: Mapping[str, Any], existing: Mapping[str, Any]) -> bool:
    return bool(desired["target"].partition(":")[0] != existing["target"].partition(":")[0])


def _connection(database: str, parent: str) -> Entity:
    return Entity(
        database=database,
        table="Connection",
        identity=("target",),
        unique=True,
        parents=(Parent("", parent, "connections"),),
        columns=(
            Column("target", check=target, spellings=True),
            Column("inactivity_probe", "int"),
            Column("max_backoff", "int"),
            Column("other_config", "dict"),
            EXTERNAL_IDS,
        ),
        similar=(
            Similar(("target",), Likeness.SAME_LISTENING_PORT, on_removal=False),
            Similar(("target",), Likeness.SAME_LISTENING_PORT, unless=_has_other_protocol, on_creation=False),
        ),
    )


CONNECTION = _connection("OVN_Northbound", "NB_Global")
IC_CONNECTION = _connection("OVN_IC_Northbound", "IC_NB_Global")
