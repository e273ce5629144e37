# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""DNS: records for queries that OVN itself answers."""

from __future__ import annotations

import re
from typing import Any

from . import syntax
from .columns import EXTERNAL_IDS
from .declare import Attachment, Children, Column, Entity, InvalidRow
from .forms import Form, unless
from .named import NAME
from .service_keys import RESOLVER

_LABELS = re.compile(r"[^\s,.:]{1,63}(?:\.[^\s,.:]{1,63})*")
_REVERSE = (".in-addr.arpa", ".ip6.arpa")


def _name(text: str) -> str:
    name = text[:-1].lower() if text.endswith(".") else text.lower()
    if not name.isascii():
        raise ValueError(f'"{text}" must consist of ASCII characters; write other letters in Punycode, with xn--')
    if len(name) > 253 or name.rpartition(".")[2].isdigit() or not _LABELS.fullmatch(name):
        raise ValueError(f'"{text}" is not a valid domain name, such as web-1.example.org')
    return name


def _answer(text: str) -> str:
    words = text.replace(",", " ").split()
    if not words:
        raise ValueError("must not be empty; set an address, or remove the record with null")
    try:
        return " ".join(dict.fromkeys(map(syntax.ip, words)))
    except ValueError:
        if ":" in words[0] or words[0].rpartition(".")[2][:1].isdigit():
            raise
        return _name(text)


# ovn-controller searches for names in lower case without a trailing dot, and ignores addresses that are separated by
# commas only, although ovn-nb(5) allows them.
domain = Form(_name)
answer = unless(r",|\.$", _answer)


def _check_records(desired: dict[str, Any], current: dict[str, Any] | None, children: Children) -> None:
    for name, text in (desired.get("records") or {}).items():
        if text is None:
            continue
        try:
            if name.endswith(_REVERSE):
                _name(text)
            else:
                for word in text.split():
                    syntax.ip(word)
        except ValueError as e:
            raise InvalidRow(f"{name}: {e}", option="records") from None


DNS = Entity(
    table="DNS",
    identity=("name",),
    columns=(
        NAME,
        Column("records", "dict", check=answer, key_check=domain, separator=" "),
        Column("options", "dict", keys=RESOLVER, since="24.03"),
        EXTERNAL_IDS,
    ),
    attachments=(Attachment("switches", "Logical_Switch", "dns_records"),),
    prepare=_check_records,
)
