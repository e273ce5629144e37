# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packets that arrive in one network of a comparison: those that may, and those that certainly do."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, Optional

from ..proof.header import Header
from ..proof.propagate import Arrival
from ..proof.question import Example, IsolationQuestion
from .certain_paths import CertainSpread, Start, UncertainRule
from .owners import Astray


class NetworkArrivals(IsolationQuestion):
    """The packets that arrive at a port which accepts their destination address. Each set is as in `arrivals`.

    :param earlier: those of the other network, whose intermediate results save time.
    """

    _SPREAD = CertainSpread
    _spread: CertainSpread

    def __init__(self, astray: Astray, *question: Any, earlier: Optional[NetworkArrivals] = None) -> None:
        self._earlier = earlier
        super().__init__(*question)
        self._astray = astray
        self._arrived = list(self._spread.arrived)
        self.possible = self._accepted(self._arrived, astray.certainly)
        self.direct = self._accepted(self._spread.direct, astray.possibly)
        # also those that a router sends back into their subnet
        self.certain = self._sets.either(self.direct, self._accepted(self._spread.returned, astray.possibly))

    def _follow(self, starts: Sequence[Start]) -> None:
        if self._earlier:
            self._spread.reuse(self._earlier._spread)
        self._spread.run_certain(starts)
        super()._follow(starts)

    def _accepted(self, arrivals: Iterable[Arrival], astray: Callable[[Header], int]) -> int:
        return self._with_receivers(
            Arrival(header, self._sets.without(packets, astray(header))) for header, packets in arrivals
        )

    @property
    def uncertain_rules(self) -> Mapping[UncertainRule, int]:
        """The packets, without their receivers, that may or may not match each rule."""
        return self._spread.met

    def misses(self, example: Example) -> set[str]:
        """Return the ports that a packet can only reach with the address of something else."""
        packet = self._sets.where(self._bits(example))
        arrivals = [Arrival(header, self._sets.both(packets, packet)) for header, packets in self._arrived]
        reached = self.receivers(example, self._with_receivers(arrivals))
        return set(reached).difference(self.receivers(example, self._accepted(arrivals, self._astray.possibly)))
