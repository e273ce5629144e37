# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One Kubernetes object. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple


class Manifest(NamedTuple):
    """One object. `place` is the beginning of messages about its `spec`."""

    kind: str
    namespace: str
    name: str
    spec: Mapping[str, Any]
    whole: Mapping[str, Any]

    @property
    def title(self) -> str:
        """The object as `kubectl` names it."""
        return f"{self.kind} {self.namespace}/{self.name}" if self.namespace else f"{self.kind} {self.name}"

    @property
    def place(self) -> str:
        """The beginning of messages about the object."""
        return f"{self.title}: spec"
