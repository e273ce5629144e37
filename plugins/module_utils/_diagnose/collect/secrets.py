# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove keys and passwords from databases and texts before they leave a host."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable

from ..._ovn.tables.columns import JOURNAL_KEY

REMOVED = "(removed)"
MAPS = ("options", "other_config", "external_ids")  # the keys of other maps are names and addresses
_MARK = REMOVED.encode()
_WORD = (
    rb"(?i:psk|pass(?:word|wd|phrase)|secret|token|credential|(?:private|api|auth|access|shared)[_-]?key)s?(?![a-z])"
)
_KEY = re.compile(_WORD)
_OWN = b"northbound.ovn"  # its keys contain the names of owners
_CHANGE = f"{JOURNAL_KEY}:change:"  # the key of an entry of the journal begins like this
# In a log, the end of a value is not certain, so the rest of the line goes.
_ASSIGNED = re.compile(
    rb"("
    + _WORD
    + rb"""[\w.-]{0,40}(?:[\\"']* ?=|[\\"']+[:,]|: )|\bpassword[ :]|\bBearer |--token |\bclient-key-data: ).+"""
)
_PEM = re.compile(rb'-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^"]*?(?:-----END [A-Z ]{0,20}PRIVATE KEY-----|(?=")|\Z)')
_PEM_END = re.compile(rb"-----END [A-Z ]{0,20}PRIVATE KEY-----")
_IN_URL = re.compile(rb'(://[^\s/:@"\\]{0,100}:)[^\s/@"\\]{1,200}@')
_STRING = rb'"[^"\\]*(?:\\.[^"\\]*)*"'
_PAIR = re.compile(rb"\[(" + _STRING + rb"),(" + _STRING + rb")\]")
_MAP = re.compile(
    rb'"(?:' + "|".join(MAPS).encode() + rb')":\["map",\[(?:\[' + _STRING + rb"," + _STRING + rb"\],?)+\]\]"
)
_SHORT = 6  # characters; a shorter value also occurs by chance


def is_secret(key: str) -> bool:
    """Return whether a key of one of the `MAPS` has a secret."""
    return _is_secret(key.encode())


def _is_secret(key: bytes) -> bool:
    return bool(_KEY.search(key)) and not key.startswith(_OWN)


def without_keys(text: bytes) -> bytes:
    """Remove private keys, and the passwords in URLs. JSON stays valid."""
    return _IN_URL.sub(rb"\1" + _MARK + b"@", _PEM.sub(_MARK, text))


def clean_text(text: bytes, known: Iterable[str] = ()) -> bytes:
    """Return a log or the output of a command without secrets.

    :param known: secrets that are removed wherever they occur.
    """
    for secret in sorted(known, key=len, reverse=True):
        if len(secret) >= _SHORT and not secret.startswith("/"):
            text = text.replace(secret.encode(), _MARK).replace(json.dumps(secret)[1:-1].encode(), _MARK)
    text = _PEM_END.split(without_keys(text))[-1]  # the end of a log can begin within a key
    return _ASSIGNED.sub(rb"\1" + _MARK, text)


def clean_rows(record: bytes) -> bytes:
    """Return a record of a database file without secrets.

    It is not parsed, since this needs ten times its size in memory.
    """
    return _MAP.sub(_clean_map, without_keys(record))


def _clean_map(match: re.Match[bytes]) -> bytes:
    text = match[0]
    return _PAIR.sub(_clean_pair, text) if _KEY.search(text) else text


def _clean_pair(match: re.Match[bytes]) -> bytes:
    if not _KEY.search(match[0]):
        return match[0]
    key, value = match.groups()
    cleaned = _clean_value(json.loads(key), json.loads(value))
    return b"[%s,%s]" % (key, json.dumps(cleaned).encode())


def _clean_value(key: str, value: str) -> str:
    """Return a value of one of the `MAPS` without secrets. People also write them into comments."""
    if is_secret(key):
        return REMOVED
    if key.startswith(_CHANGE):
        try:
            entry = json.loads(value)
            return json.dumps({**entry, "comment": _clean_words(entry["comment"])})
        except (ValueError, TypeError, KeyError, AttributeError):
            return _clean_words(value)
    return value if key.encode().startswith(_OWN) else _clean_words(value)


def _clean_words(text: str) -> str:
    return clean_text(text.encode()).decode()
