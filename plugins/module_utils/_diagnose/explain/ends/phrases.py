# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parts of the sentences of `explain`."""

from __future__ import annotations


def capitalized(text: str) -> str:
    """Return a string as the beginning of a sentence."""
    return text[:1].upper() + text[1:]


def service_name(protocol: str, port: int | str | None) -> str:
    """Return a protocol with its port, such as `tcp 443`."""
    return f"{protocol} {port}" if port else protocol
