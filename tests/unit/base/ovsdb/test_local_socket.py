# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a task reports that cannot open the local socket of a database server."""

from __future__ import annotations

import errno
import time
from pathlib import Path

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb import connection
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT


def test_host_without_a_server(tmp_path: Path) -> None:
    with pytest.raises(ConnectFailed, match="No such file or directory; run the task on a host with a running server"):
        connection.Connection(f"unix:{tmp_path}/nb.sock", time.monotonic() + EVENT_TIMEOUT)


def test_user_without_permission(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(connection.Connection, "_connect", lambda _self: errno.EACCES)  # root may open every socket
    monkeypatch.setattr(connection.Connection, "_open", lambda _self: (0, None))
    monkeypatch.setattr(connection.Connection, "close", lambda _self: None)
    with pytest.raises(ConnectFailed, match=r"Permission denied; run the task as root \(become: true\)"):
        connection.Connection(f"unix:{tmp_path}/nb.sock", time.monotonic() + EVENT_TIMEOUT)
