# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""State and uuid of a row. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """For modules that manage the rows of one table."""

    DOCUMENTATION = r"""
options:
  state:
    description:
      - V(present) creates the row if it does not exist, and sets every option that is given. Options that are not given
        stay unchanged. An empty list, dictionary or string clears the value.
      - Dictionaries are merged key by key. The value V(null) removes a key. The key V(*) with the value V(null) removes
        all keys that are not given.
      - V(absent) removes the row if it exists, and the rows that exist only in it. The diff lists those rows as
        C(dependent_rows), and the links to remaining rows as C(references).
    type: str
    choices: [present, absent]
    default: present
  uuid:
    description:
      - UUID of the row to manage. If you set this option, the name and other identifying options do not select the row;
        they are set like all other options.
      - Required if several rows have the same name.
    type: str
"""

    LIST_ACTION = r"""
options:
  list_action:
    description:
      - What the task does with the entries of each list that it gives. This includes the backends of a load balancer's
        virtual address, and the addresses of a DNS record. All other options are set as usual.
      - V(replace) sets the complete list.
      - V(add) adds the entries and keeps the others. It creates the row if it does not exist.
      - V(remove) removes the entries and keeps the others. It ignores entries that are not in the list, and does
        nothing if the row does not exist.
      - Tasks with V(add) and V(remove) can run on many hosts at the same time. They cannot have C(state=absent).
    type: str
    choices: [replace, add, remove]
    default: replace
"""
