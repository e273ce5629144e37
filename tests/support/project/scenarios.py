# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Print the scenarios for the changes since a commit, and the reasons on standard error. `tools/test since` calls it.

Nearly every file of the product is used by each scenario, since each runs `deploy`. So a changed file needs only one
of the scenarios that reach it through the fewest references. With `--all`, it needs each scenario that uses it.
"""

from __future__ import annotations

import re
import subprocess
import sys
from collections.abc import Iterable, Mapping
from pathlib import Path

from ansible_collections.northbound.ovn.tests.support.project.scenario_references import PRODUCT, Tree

# These files only matter to a scenario that names them.
_PASSIVE = re.compile(
    r"(docs|examples|extensions|changelogs|LICENSES|\.github|\.ci|tests(?!/requirements))/"
    r"|.*\.md$|COPYING|pyproject.toml|\.\w+-?lint$"
)
_PUBLIC = re.compile(r"plugins/(modules|action|filter|inventory|lookup|test)/.*|playbooks/\w+\.yml")
_QUICKEST = "basic"

Distances = Mapping[str, int]  # of one file, by scenario


def concerned(tree: Tree, changed: Iterable[str]) -> dict[str, Distances]:
    """Return the scenarios that each file concerns. A file that no reference explains concerns all of them alike."""
    used = {scenario: tree.used_by(scenario) for scenario in tree.scenarios}
    public = tree.distances(filter(_PUBLIC.fullmatch, tree.files))
    result: dict[str, Distances] = {}
    for file in changed:
        users = {scenario: files[file] for scenario, files in used.items() if file in files}
        is_traced = file.startswith((*PRODUCT, "molecule/")) and (users or file in public)
        if is_traced or _PASSIVE.match(file):
            result[file] = users
        else:
            result[file] = dict.fromkeys(tree.scenarios, 0)
    return result


def every_scenario(changes: Mapping[str, Distances]) -> dict[str, list[str]]:
    """Return each scenario that a file concerns, with these files; those that concern few scenarios come first."""
    selected: dict[str, list[str]] = {}
    for file in sorted(changes, key=lambda file: len(changes[file])):
        for scenario in changes[file]:
            selected.setdefault(scenario, []).append(file)
    return selected


def _nearest(distances: Distances) -> Distances:
    least = min(distances.values())
    return {scenario: distance for scenario, distance in distances.items() if distance == least}


def _best(candidates: Mapping[str, list[str]]) -> str:
    """Return the scenario with the most files; of equal ones, one that is named as its files, or else the quickest."""

    def merit(scenario: str) -> tuple[int, bool, bool]:
        files = candidates[scenario]
        return len(files), any(scenario in file for file in files), scenario == _QUICKEST

    return max(sorted(candidates), key=merit)


def nearest_scenarios(changes: Mapping[str, Distances]) -> dict[str, list[str]]:
    """Return few scenarios among which each file has a nearest one, each with the files for which it was chosen."""
    waiting = {file: _nearest(distances) for file, distances in changes.items() if distances}
    selected = {}
    while waiting:
        candidates = every_scenario(waiting)
        scenario = _best(candidates)
        selected[scenario] = candidates[scenario]
        for file in selected[scenario]:
            del waiting[file]
    return selected


def main(commit: str, *options: str) -> None:
    tree = Tree(Path.cwd())
    try:
        changed = tree.changed_since(commit)
    except subprocess.CalledProcessError:
        sys.exit(f"tools/test: {commit} is not a commit of this checkout; name one of `git log`, or a branch")
    changes = concerned(tree, changed)
    for file, scenarios in changes.items():
        if not scenarios and not _PASSIVE.match(file):
            print(f"No scenario uses {file}.", file=sys.stderr)
    select = every_scenario if "--all" in options else nearest_scenarios
    for scenario, (first, *others) in sorted(select(changes).items()):
        more = f" and {len(others)} more" if others else ""
        print(f"{scenario}: {first}{more}", file=sys.stderr)
        print(scenario)


if __name__ == "__main__":
    main(*sys.argv[1:])
