# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inputs and the rows of one attempt to apply a network."""

from __future__ import annotations

from typing import NamedTuple

from ..._ovn.network.stored import StoredNetwork
from .choices import Choices, Holdings
from .compile import SiteFacts
from .model import DesiredNetwork
from .raw import SourcedDocument


class Compilation(NamedTuple):
    """A network before a task (`stored`, `holdings`), and after it."""

    stored: StoredNetwork
    holdings: Holdings
    network: DesiredNetwork
    choices: Choices
    site: SiteFacts
    rows: SourcedDocument
