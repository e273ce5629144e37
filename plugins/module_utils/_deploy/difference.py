# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A difference between a host and its settings. Programs read its fields; the sentence is made last, for people."""

from __future__ import annotations

from enum import Enum
from typing import NamedTuple


class DifferenceKind(Enum):
    """How a host can differ from its settings. The value is the pattern of the sentence."""

    ADDRESS_MISSING = "no interface has the address {subject}"
    PACKAGE_MISSING = "{subject} is not installed"
    PACKAGE_NOT_HELD = "{subject} is not on hold"
    PACKAGE_HELD = "{subject} is on hold"

    FILE_CONTENT = "{subject} differs"  # also a file that is missing, or must not exist
    FILE_MODE = "{subject} has the mode {detail}"
    FILE_OWNER = "{subject} has the owner {detail}"
    FILE_UNWANTED = "{subject} is to be removed"
    LINK_TARGET = "{subject} is not a link to {detail}"
    SELINUX_LABELS = "the SELinux labels change"

    UNIT_RUNNING = "{subject} is running"
    UNIT_NOT_RUNNING = "{subject} is not running"
    UNIT_ENABLED = "{subject} is enabled"
    UNIT_NOT_ENABLED = "{subject} is not enabled"
    UNIT_MASKED = "{subject} is masked"
    UNIT_NOT_MASKED = "{subject} is not masked"
    UNIT_UNLOADED = "systemd has not loaded the files of {subject}"
    UNIT_OUTDATED = "the running {subject} is older than {detail}"
    RESTART_REQUESTED = "{subject} has to restart"

    OPTION_MISSING = "the running {subject} lacks {detail}"
    OPTION_UNWANTED = "the running {subject} has {detail}"
    RESTART_PENDING = "{subject} has settings that take effect when it restarts"
    LISTENERS = "the listeners of {subject} change"

    FIREWALL_ACTIVE = "{subject} is active"
    GUARD_RULES = "the rules that refuse chassis change"

    # The subject is a key of external_ids, or a bridge.
    SETTING_MISSING = "{subject} is missing"
    SETTING_UNWANTED = "{subject} is no longer wanted"
    SETTING_VALUE = "{subject} changes {detail}"
    OTHER_SETTINGS = "the Open vSwitch configuration changes"
    INTERFACE_DOWN = "{subject} is down"

    OFFLOAD_KEY = "other_config:{subject} changes"
    OFFLOAD_RESTART = "ovs-vswitchd must restart to change hardware offload"
    UPLINK_SETTINGS = "the uplinks of {subject} change"
    UPLINK_STATE = "{subject}: {detail}"
    DPDK_NOT_COMPARED = "only the role compares the DPDK settings"
    IPSEC_NOT_COMPARED = "only the ovn_ipsec role compares the IPsec settings"
    ROLES_CHANGED = "the roles or their variables have changed, or the last run was not complete"
    REMOVAL = "the chassis is to be removed"

    FAULT = "{detail}"  # another check has found and described it


class Difference(NamedTuple):
    """A reason to run a role on a host.

    :param subject: the package, file, unit, daemon, key or interface that differs.
    :param detail: what else the sentence names, such as an option or a mode.
    """

    kind: DifferenceKind
    subject: str = ""
    detail: str = ""

    @property
    def sentence(self) -> str:
        """The text for people."""
        return self.kind.value.format(subject=self.subject, detail=self.detail)


def sentences(**parts: list[Difference]) -> dict[str, list[str]]:
    """Return the result `differences` of a module: the sentences of each part that has differences."""
    result = {}
    for part, differences in parts.items():
        if differences:
            result[part] = list(dict.fromkeys(difference.sentence for difference in differences))
    return result
