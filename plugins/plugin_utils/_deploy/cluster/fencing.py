# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check that only one server of a Pacemaker pair can be active. Pure."""

from __future__ import annotations

import re
from xml.etree import ElementTree

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic

WITHOUT_FENCING = Diagnostic(
    "pacemaker_without_fencing",
    "ovn_central",
    "Pacemaker has neither fencing nor a third vote. If the hosts lose contact, both servers become active, "
    "and one loses its writes",
    "configure fencing, or corosync-qdevice with a no-quorum-policy other than ignore",
)


def fencing_check(status: str, quorum: str) -> dict[str, list[Diagnostic]]:
    """Return the warning that stops a pair which a network partition would split.

    :param status: the output of `crm_mon --output-as=xml`.
    :param quorum: the output of `corosync-quorumtool -s`.
    """
    if survives_partition(status, quorum):
        return {"warnings": []}
    return {"warnings": [WITHOUT_FENCING]}


def survives_partition(status: str, quorum: str) -> bool:
    """Return whether only one host stays active if they lose contact. The arguments are those of `fencing_check`."""
    options = ElementTree.fromstring(status).find("summary/cluster_options")
    if options is None:
        return False
    if options.get("stonith-enabled") == "true":
        return True
    if options.get("no-quorum-policy") == "ignore":
        return False
    votes = re.search(r"^Expected votes: +(\d+)", quorum, re.MULTILINE)
    return votes is not None and int(votes[1]) > 2
