# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The name under which the journal records a repository. Pure."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping, Sequence


def repository_name(directories: Sequence[str], repositories: Mapping[str, str]) -> str:
    """Return the name that most of its owners have, or at first that of its first directory.

    The path of a checkout would change from run to run.

    :param repositories: the repository of each owner in the Northbound.
    """
    votes = Counter(repositories[owner] for owner in directories if owner in repositories)
    return max(votes, key=lambda name: (votes[name], name in directories, name), default=directories[0])
