# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of a comparison between the model and the product."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field
from typing import NamedTuple

from ansible_collections.northbound.ovn.tests.support.meaning.model import Connection


class Disagreement(NamedTuple):
    """`connection` is only known for the engines that test one packet."""

    engine: str
    description: str
    connection: Connection | None


@dataclass
class Verdicts:
    """How the engines have answered for one site."""

    counts: Counter[str] = field(default_factory=Counter)
    disagreements: list[Disagreement] = field(default_factory=list)

    def add(self, engine: str, agrees: bool | None, description: str, connection: Connection | None = None) -> None:
        """Count an answer. `None` stands for `unknown`."""
        self.counts[f"{engine} {'unknown' if agrees is None else 'known'}"] += 1
        if agrees is False:
            self.disagreements.append(Disagreement(engine, description, connection))
