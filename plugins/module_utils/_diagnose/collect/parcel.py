# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that a host sends to the controller.

They are compressed and limited in size, and each one that is missing or incomplete has a reason.
"""

from __future__ import annotations

import base64
import zlib
from dataclasses import dataclass, field
from typing import Any

TOO_LARGE = "the size limit leaves no room for it"


def part_of(name: str, text: bytes, size: int) -> bytes:
    """Return the whole lines within a size: the last ones of a log, and the first ones of other files."""
    if len(text) <= size:
        return text
    if name.endswith(".log"):
        return text[len(text) - size :].partition(b"\n")[2]
    return text[: text.rfind(b"\n", 0, size) + 1]


@dataclass
class Parcel:
    """Files, and the `notes` about them and the `missing` ones, by their names."""

    files: dict[str, bytes] = field(default_factory=dict)
    notes: dict[str, str] = field(default_factory=dict)
    missing: dict[str, str] = field(default_factory=dict)

    def add(self, name: str, text: bytes, most: int) -> None:
        """Add a text, or a part of it if it has more than `most` bytes."""
        self.files[name] = part_of(name, text, most)
        if len(text) > most:
            end = "last" if name.endswith(".log") else "first"
            self.notes[name] = f"only the {end} lines, because of the size limit"

    def packed(self, size: int, can_cut: bool = True) -> dict[str, Any]:
        """Return the result of the module. Small files stay whole, and the large ones share the rest of the size."""
        compressed = {name: zlib.compress(text) for name, text in self.files.items()}
        sent = {}
        for done, name in enumerate(sorted(compressed, key=lambda name: len(compressed[name]))):
            data = compressed[name]
            share = size // (len(compressed) - done)
            while can_cut and len(data) > share and self.files[name]:
                self.add(name, self.files[name], int(len(self.files[name]) * 0.9 * share / len(data)))
                data = zlib.compress(self.files[name])
            if len(data) > share or (name in self.notes and not self.files[name]):
                self.missing[name] = TOO_LARGE
            else:
                sent[name] = base64.b64encode(data).decode()
                size -= len(data)
        return {"files": sent, "notes": self.notes, "missing": self.missing}
