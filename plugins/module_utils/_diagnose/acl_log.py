# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read which hosts sent the packets that ovn-controller has logged as dropped."""

from __future__ import annotations

import json
import os
import re
from collections import Counter, defaultdict

from .._base.untrusted_files import open_file

_READ = 32 * 1024 * 1024  # bytes at the end of the file
_MOST = 10  # senders of a rule
_LINE = re.compile(
    rb'\|acl_log\([^|]*\|INFO\|name=("(?:[^"\\]|\\.)*"), '
    rb"verdict=(?:drop|reject),.*?\b(?:nw_src|ipv6_src|arp_spa)=([0-9a-f.:]+)"
)


def senders(path: str) -> dict[str, dict[str, int]]:
    """Return the senders of dropped packets by the name of the ACL, each with the number of its packets.

    A missing file has none.
    """
    by_acl: defaultdict[str, Counter[str]] = defaultdict(Counter)
    try:
        with open_file(path) as file:
            file.seek(max(0, os.fstat(file.fileno()).st_size - _READ))
            for line in file:
                match = _LINE.search(line)
                if match:
                    by_acl[json.loads(match[1])][match[2].decode()] += 1
    except FileNotFoundError:
        pass
    return {name: dict(counts.most_common(_MOST)) for name, counts in by_acl.items() if name != "<unnamed>"}
