# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The end of a module: its result, or its failure for people and for programs.

Private to the northbound.ovn collection. Modules for hosts without the Python packages ovs and netaddr use it without
module.py.
"""

from __future__ import annotations

from typing import Any, Callable

from ansible.module_utils.basic import AnsibleModule, missing_required_lib

from .._base.errors import INSTALL_LIBRARIES, TaskError, Timeout
from .._base.time_limit import WorkTooLong, limit_work


def guarded(module: AnsibleModule, work: Callable[[], dict[str, Any]]) -> None:
    """Run `work`, which returns the module's result, and end the module."""
    try:
        try:
            result = work()
        finally:
            limit_work(0)
    except WorkTooLong as e:
        module.fail_json(msg=str(e), failure=Timeout(str(e)).failure())
    except RecursionError:
        module.fail_json(msg="an option has too many dictionaries or lists inside each other; check its value")
    except MemoryError:
        module.fail_json(msg="the task has run out of memory; free memory on this host, or divide the task")
    except TaskError as e:
        if e.warnings:  # only in a `WarningModule`, which small modules do not import
            module.diagnostics += e.warnings
        module.fail_json(msg=e.message, failure=e.failure(), **e.results)
    except (NameError, ImportError) as e:  # the files that use this library load without it
        if "netaddr" not in str(e):
            raise
        module.fail_json(msg=missing_library("netaddr"))
    module.exit_json(**result)


def missing_library(name: str) -> str:
    """Return the message for a host without `ovs` or `netaddr`."""
    return f"{missing_required_lib(name)}. On Debian and Ubuntu, run: {INSTALL_LIBRARIES}"
