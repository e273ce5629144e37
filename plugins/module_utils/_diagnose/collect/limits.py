# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The limits of captures and archives. The controller checks them before it contacts a host."""

from __future__ import annotations

from typing import Any

from ..._base.errors import InvalidValue

MIB = 1 << 20
CAPTURE = {"seconds": 600, "size": 100, "packets": 1000000}
ARCHIVE = 2000  # MiB


def limited(option: str, value: Any, most: int) -> int:
    """Return the number in an option."""
    text = str(value)
    is_number = text.isascii() and text.isdigit() and len(text) < 20
    if not is_number or not 1 <= int(value) <= most:
        raise InvalidValue(f"{value!s:.40} must be a whole number between 1 and {most}", option=option)
    return int(value)
