#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Manage collectors of packet samples."""

from __future__ import annotations

DOCUMENTATION = r"""
module: sample_collector
short_description: Manage packet sample collectors
version_added: 1.0.0
description:
  - Creates, changes and removes rows in the C(Sample_Collector) table of the OVN Northbound database. Needs OVN 24.09.
  - A collector defines what fraction of packets is sampled, and to which set of IPFIX or local Open vSwitch collectors
    the samples are sent. The Open vSwitch C(Flow_Sample_Collector_Set) table on each chassis defines that set.
    M(northbound.ovn.acl) defines which packets are sampled.
  - O(id) is unique in the whole database. O(name) is not, but samples refer to a collector by its name, so give each
    collector a different name.
  - A collector that is still used by samples cannot be removed.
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
options:
  id:
    description: Number that identifies the collector, V(1) to V(255). Required unless O(uuid) is given.
    type: int
  name:
    description: Name by which samples refer to the collector.
    type: str
  set_id:
    description: The C(id) of the C(Flow_Sample_Collector_Set) on each chassis, V(1) to V(4294967295). Required to
      create a collector.
    type: int
  probability:
    description: Number of packets out of 65535 that are sampled, V(1) to V(65535). V(65535) samples every packet.
      Required to create a collector.
    type: int
  external_ids:
    description: Keys and values for other programs; OVN ignores them.
    type: dict
  additional:
    description:
      - Set this if you want the collector in addition to one with the same O(name). Otherwise, the task fails, because
        that collector would stay in effect.
      - Without this option, O(state=absent) fails if it finds only a similar collector.
    type: bool
    default: false
seealso:
  - module: northbound.ovn.acl
  - module: northbound.ovn.sampling_app
  - name: ovn-nb(5)
    description: The Sample_Collector and Sample tables in the Northbound database manual.
    link: https://www.ovn.org/support/dist-docs/ovn-nb.5.html
"""

EXAMPLES = r"""
- name: Create a collector that samples every packet
  northbound.ovn.sample_collector:
    id: 1
    name: audit
    set_id: 100
    probability: 65535

- name: Reduce the sampling rate to about one percent
  northbound.ovn.sample_collector:
    id: 1
    probability: 655

- name: Remove the collector
  northbound.ovn.sample_collector:
    id: 1
    state: absent
"""

RETURN = r"""
row:
  description: The collector after the task; empty if it does not exist.
  returned: success
  type: dict
  contains:
    id:
      description: Number of the collector.
      returned: when the row exists
      type: int
      sample: 1
    name:
      description: Name of the collector.
      returned: when the row exists
      type: str
      sample: audit
    set_id:
      description: Number of the collector set on each chassis.
      returned: when the row exists
      type: int
      sample: 100
    probability:
      description: Number of packets out of 65535 that are sampled.
      returned: when the row exists
      type: int
      sample: 65535
    external_ids:
      description: Keys and values for other programs.
      returned: when the row exists
      type: dict
      sample: {owner: shop}
uuid:
  description: The row's UUID. In check mode, this is C(null) for a row that would be created.
  returned: success
  type: str
  sample: 7d0a1c3e-2f5b-4a86-9c1d-5e8f7b6a4031
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.sample_collector import SAMPLE_COLLECTOR
from ansible_collections.northbound.ovn.plugins.module_utils._task.manage import run


def main() -> None:
    """Run the module."""
    run(SAMPLE_COLLECTOR)


if __name__ == "__main__":
    main()
