# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The timeouts of the tests, in seconds."""

from __future__ import annotations

# For tests that are not about timeouts. These only end a hang: no busy machine reaches them.
EVENT_TIMEOUT = 300  # a daemon starts, responds or reaches a state
TASK_TIMEOUT = 600  # the timeout option of a module, which run_module() sets by default
COMMAND_TIMEOUT = 1200  # a program, such as ansible-playbook with all its tasks

# For tests that wait until a module's timeout expires. Before that, the module must have time to connect and write.
EXPIRING_TIMEOUT = 4
