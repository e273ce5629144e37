# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Settings of systemd units that wait for the next restart of their daemon."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.daemons import compare

LIMITS = (
    "Limit                     Soft Limit           Hard Limit           Units     \n"
    "Max open files            1024                 {}               files     \n"
)
UNIT = (
    "ExecStart={{ path=/usr/bin/ovn-northd ; argv[]=/usr/bin/ovn-northd {} ; ignore_errors=no ; start_time=[n/a] ; "
    "stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0 }}\nLimitNOFILE=65535\n"
)


@pytest.mark.parametrize(
    ("command", "limit", "possible", "options", "difference"),
    [
        ("/usr/bin/ovn-northd -vfile:info", 65535, 1048576, "-vfile:info", {}),
        (
            "/usr/bin/ovn-northd -vfile:info --n-threads=1",
            65535,
            1048576,
            "-vfile:info",
            {"running": ["--n-threads=1"], "configured": []},
        ),
        (
            "/usr/bin/ovn-northd -vfile:info",
            1024,
            1048576,
            "-vfile:warn",
            {"running": ["-vfile:info", "LimitNOFILE=1024"], "configured": ["-vfile:warn", "LimitNOFILE=65535"]},
        ),
        ("/usr/bin/ovn-northd -vfile:info", 4096, 4096, "-vfile:info", {}),  # systemd cannot grant more
        ("/bin/sh /usr/share/ovn/scripts/ovn-ctl", 1024, 1048576, "-vfile:info", {}),  # started by a script
    ],
)
def test_settings_that_wait_for_a_restart(
    command: str, limit: int, possible: int, options: str, difference: dict[str, list[str]]
) -> None:
    assert compare(command.split(), LIMITS.format(limit), UNIT.format(options), LIMITS.format(possible)) == difference
