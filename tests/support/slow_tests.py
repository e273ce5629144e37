# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List in tests/slow.txt what `make test` leaves to `make test-releases`.

    tools/env pytest -n 2 --junitxml=REPORT tests/integration      on an idle machine
    tools/env python tests/support/slow_tests.py REPORT [SECONDS]

The list has the tests of which a case takes SECONDS or more; the default is 2. The quickest test of each module is not
in the list.
"""

from __future__ import annotations

import sys
from collections import defaultdict
from pathlib import Path
from xml.etree import ElementTree

ROOT = Path(__file__).resolve().parents[2]

if len(sys.argv) not in (2, 3):
    sys.exit(__doc__)
limit = float(sys.argv[2]) if len(sys.argv) == 3 else 2
files: dict[str, dict[str, float]] = defaultdict(dict)
for case in ElementTree.parse(sys.argv[1]).iter("testcase"):
    file, test = case.get("classname", "").rpartition(".")[2], case.get("name", "").partition("[")[0]
    files[file][test] = max(float(case.get("time", 0)), files[file].get(test, 0))
slow = []
for file, tests in sorted(files.items()):
    found = sorted(test for test, seconds in tests.items() if seconds >= limit)
    if len(found) == len(tests) and (ROOT / f"plugins/modules/{file.removeprefix('test_')}.py").exists():
        found.remove(min(found, key=tests.__getitem__))
    slow += [f"{file}::{test}\n" for test in found]
(ROOT / "tests/slow.txt").write_text("".join(slow))
