# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the CPU time of the everyday playbooks on a small site and on one with ten times its size.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_repository.py [--teams 10] [--workloads 300]`.
The time includes ansible-playbook, its modules, their programs, both database servers and ovn-northd. The program
fails if a ratio exceeds its limit.
"""

from __future__ import annotations

import argparse
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.benchmark.payload import Figure
from ansible_collections.northbound.ovn.tests.benchmark.teams import RELEASE, TeamRepository, definition
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site
from ansible_collections.northbound.ovn.tests.support.ovn import Site

MOST_PREVIEW_BYTES = 1e9


class Comparison(NamedTuple):
    """The CPU seconds of one step on both sites, and the limit of their ratio."""

    step: str
    small: float
    large: float
    limit: float


class DailyCost(NamedTuple):
    """The cost of `drift` without a difference, and of `apply --check` with one more workload."""

    drift: Figure
    check: Figure


@contextmanager
def new_repository() -> Iterator[TeamRepository]:
    """Return an empty repository for a new site."""
    with tempfile.TemporaryDirectory(dir="/tmp") as directory:
        site = Site(Path(directory), RELEASE)
        try:
            add_site(site.sb)
            yield TeamRepository(site)
        finally:
            site.stop()


def daily_cost(teams: int) -> DailyCost:
    """Create some teams, and measure the playbooks."""
    with new_repository() as repository:
        repository.create(teams)
        drift, _output = repository.play("northbound.ovn.drift")
        repository.write(definition(0, extra=1))
        check, _output = repository.play("northbound.ovn.apply", "--check", "--diff")
        return DailyCost(drift, check)


def preview_cost(workloads: int) -> Figure:
    """Create one network, and preview one more port in a rule."""
    with new_repository() as repository:
        repository.create(1, workloads // 3)
        repository.write(definition(0, workloads // 3, ports=(22, 80, 443)))
        figure, output = repository.play("preview.yml")
        if "tcp 22" not in output:
            sys.exit(output)
        return figure


def main() -> None:
    """Print the ratios."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--teams", type=int, default=10, help="on the small site")
    parser.add_argument("--workloads", type=int, default=300, help="in the small network")
    given = parser.parse_args()

    few, many = daily_cost(given.teams), daily_cost(given.teams * 10)
    small, large = preview_cost(given.workloads), preview_cost(given.workloads * 10)
    comparisons = [
        Comparison("drift", few.drift.work, many.drift.work, 2.5),
        Comparison("the servers' share of drift", few.drift.server, many.drift.server, 12),
        Comparison("apply --check of one workload", few.check.work, many.check.work, 2),
        Comparison("preview of one rule", small.work, large.work, 3),
    ]
    for step, on_small, on_large, limit in comparisons:
        print(f"{step:32}{on_small:7.2f} s{on_large:7.2f} s{on_large / on_small:6.1f} times, limit {limit}")
    print(f"The largest process of the large preview has {large.peak / 1e6:.0f} MB.")
    if large.peak > MOST_PREVIEW_BYTES or any(row.large > row.small * row.limit for row in comparisons):
        sys.exit("A limit is exceeded.")


if __name__ == "__main__":
    main()
