# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognize a key or password that was given where the path of a file belongs."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

PRIVATE_KEY = "PRIVATE KEY-----"  # ends the first and the last line of every private key in PEM format
_SHORTEST_SECRET = 8  # characters; shorter words are placeholders, such as "none"
_CONTENT_PATTERNS = (
    r"[\r\n]",
    r"-----(BEGIN|END) ",  # PEM, even if its line breaks were replaced
    r"LS0tLS1CRUdJTi",  # PEM in base64
    r"^(?!/)([A-Za-z0-9+/= ]|\\n){64,}$",  # any other base64; an Ed25519 key has 64 characters
    r"""^[\[{]\s*["']""",  # JSON, or a dictionary or list that was converted to a string
    r"apiVersion: ",  # a kubeconfig
)


def is_file_content(value: Any) -> bool:
    """Return whether a value is the content of a key, certificate or kubeconfig file, and so cannot be a path."""
    if isinstance(value, (Mapping, list, bytes)):
        return bool(value)
    text = str(value).strip()
    return any(re.search(pattern, text) for pattern in _CONTENT_PATTERNS)


def may_be_password(value: Any) -> bool:
    """Return whether a value has neither a directory nor a file name extension. It can still be a relative path."""
    text = str(value)
    if len(text) < _SHORTEST_SECRET:
        return False
    if "/" in text:
        return False
    return not re.search(r"\.[a-z]{3}$", text)
