# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/guides/virtual-machines.md shows the task with which the scenario one_machine boots a virtual machine."""

from __future__ import annotations

import yaml
from ansible_collections.northbound.ovn.tests.support.guides.network_guides import tasks_of
from ansible_collections.northbound.ovn.tests.support.programs import ROOT


def test_task_is_that_of_the_example() -> None:
    (task,) = (task for task in tasks_of("docs/guides/virtual-machines.md") if "cloud-localds" in str(task))
    assert task in yaml.safe_load((ROOT / "examples/one-machine/machine.yml").read_text())
