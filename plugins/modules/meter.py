#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage meters for rate limits."""

from __future__ import annotations

DOCUMENTATION = r"""
module: meter
short_description: Manage meters for rate limits
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Meter) table of the OVN Northbound database, with their bands.
  - A meter limits a rate. ACLs refer to it in O(northbound.ovn.acl#module:meter) to limit their log messages. Control
    plane protection refers to it in O(northbound.ovn.copp#module:meters) to limit the packets that C(ovn-controller)
    has to process. The name is unique in the whole database.
  - A meter can be removed while other rows refer to it. Those rows then have no rate limit.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.nb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.nb
  - northbound.ovn._connection.sb_remotes
  - northbound.ovn._connection.wait
  - northbound.ovn._state
  - northbound.ovn._state.list_action
options:
  name:
    description: Name of the meter. Names that begin with two underscores are reserved for OVN. Required unless O(uuid)
      is given.
    type: str
  unit:
    description: Unit of the rates, V(kbps) for kilobits per second or V(pktps) for packets per second. Required to
      create a meter.
    type: str
    choices: [kbps, pktps]
  fair:
    description: Whether each user of the meter gets the full rate. Otherwise all users share the rate. If not set, OVN
      uses V(false).
    type: bool
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  bands:
    description:
      - Rate limits. If the rate exceeds several of them, the highest one applies. Normally there is one. Required to
        create a meter.
      - See also O(list_action). Bands have no name, so the module keeps existing bands that match a list entry, and
        reuses or removes the rest.
    type: list
    elements: dict
    suboptions:
      rate:
        description: Rate limit, V(1) to V(4294967295).
        type: int
        required: true
      burst_size:
        description:
          - Number of kilobits or packets that can exceed the rate at once. With V(0), Open vSwitch chooses the number.
            For a new band, the default is V(0).
        type: int
      action:
        description: Action for packets that exceed the rate. V(drop) is the only action, so you can omit this option.
        type: str
        choices: [drop]
      external_ids:
        description: Keys and values for other programs.
        type: dict
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.copp
  - name: ovn-nb(5)
    description: The Northbound database, tables Meter and Meter_Band.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a meter for 100 packets per second
  northbound.ovn.meter:
    name: acl-logs
    unit: pktps
    bands:
      - rate: 100

- name: Allow bursts of 50 packets
  northbound.ovn.meter:
    name: acl-logs
    bands:
      - rate: 100
        burst_size: 50

- name: Give each ACL that uses the meter the full rate
  northbound.ovn.meter:
    name: acl-logs
    fair: true

- name: Remove the meter
  northbound.ovn.meter:
    name: acl-logs
    state: absent
"""

RETURN = r"""
row:
  description: The meter after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    name:
      description: Name of the meter.
      returned: when the row exists
      type: str
      sample: acl-logs
    unit:
      description: Unit of the rates, V(kbps) or V(pktps).
      returned: when the row exists
      type: str
      sample: pktps
    fair:
      description: Whether each user of the meter gets the full rate; C(null) if not set, which means V(false).
      returned: when the row exists
      type: bool
      sample: true
    external_ids:
      description: Keys and values of other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
    bands:
      description: Rate limits.
      returned: when the row exists
      type: list
      elements: dict
      contains:
        rate:
          description: Rate limit.
          returned: always
          type: int
          sample: 100
        burst_size:
          description: Number of kilobits or packets that can exceed the rate at once.
          returned: always
          type: int
          sample: 50
        action:
          description: Action for packets that exceed the rate.
          returned: always
          type: str
          sample: drop
        external_ids:
          description: Keys and values of other programs.
          returned: always
          type: dict
          sample: {}
uuid:
  description: The row's UUID. In check mode C(null) for a row that would be created.
  returned: success
  type: str
  sample: f986fb03-9e01-4640-b538-758703267aeb
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.meter import METER
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(METER)


if __name__ == "__main__":
    main()
