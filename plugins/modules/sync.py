#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Wait until OVN has applied the Northbound database."""

from __future__ import annotations

DOCUMENTATION = r"""
module: sync
short_description: Wait until OVN is up to date
version_added: 1.0.0
description:
  - Waits until the current content of the Northbound database has reached the Southbound database or the hypervisors,
    as C(ovn-nbctl sync) does.
  - If O(timeout) expires, the task fails. The message and RV(ignore:failure.details) list the chassis that are not up
    to date.
  - The task also fails if the Southbound rejects the changes from C(ovn-northd), for example because of two rows with
    the same name. Until you fix this, no change to any network takes effect. The message names the rows.
  - Like every client that waits, the module increments C(nb_cfg) in C(NB_Global). It never reports a change. In check
    mode it neither writes nor waits.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
options:
  wait:
    description:
      - V(sb) waits until C(ovn-northd) has updated the Southbound database.
      - V(hv) also waits until every chassis has installed the flows.
    type: str
    choices: [sb, hv]
    default: hv
seealso:
  - module: northbound.ovn.nb_info
"""

EXAMPLES = r"""
- name: Wait until ovn-northd has updated the Southbound database
  northbound.ovn.sync:
    wait: sb

- name: Wait at most two minutes until all hypervisors have installed the flows
  northbound.ovn.sync:
    timeout: 120
"""

RETURN = r"""
nb_cfg:
  description: Sequence number that was waited for; C(null) in check mode.
  returned: success
  type: int
  sample: 42
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from contextlib import closing
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.wait import synchronise
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import (
    NB_SPEC,
    SB_REMOTES_SPEC,
    northbound,
    southbound,
    start,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def main() -> None:
    """Run the module."""
    module = start({**NB_SPEC, **SB_REMOTES_SPEC, "wait": {"type": "str", "choices": ["sb", "hv"], "default": "hv"}})
    params = module.params

    def work() -> dict[str, Any]:
        if module.check_mode:
            return {"changed": False, "nb_cfg": None}
        with closing(northbound(params)) as client:
            return {"changed": False, "nb_cfg": synchronise(client, params["wait"], lambda: southbound(params))}

    guarded(module, work)


if __name__ == "__main__":
    main()
