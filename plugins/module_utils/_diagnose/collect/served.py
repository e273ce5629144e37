# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve the databases of an archive in place of those of a site."""

from __future__ import annotations

from contextlib import closing

from ..._base.errors import InvalidValue, OvsdbError, SchemaMismatch
from ..._base.ovsdb.client import Client, Select
from ..._base.program.daemons import Daemons
from ..._verify.copy.site import QUIET
from .archive import DATABASES, unpack_databases

_GLOBALS = ("NB_Global", "SB_Global")


def serve(daemons: Daemons, server: str, path: str) -> tuple[str, list[str]]:
    """Start a server with both databases, and return its remote and warnings.

    No ovn-northd runs, so the Southbound stays as it was.

    :param server: the path of ovsdb-server.
    """
    files, warnings = unpack_databases(path, daemons.folder)
    socket = f"{daemons.folder}/db"
    pid = daemons.start(daemons.folder, [server, *QUIET, f"--remote=punix:{socket}", *files])
    try:
        daemons.connect(pid, socket).close()
        for name, table in zip(DATABASES, _GLOBALS):
            with closing(Client(name, [f"unix:{socket}"], timeout=daemons.left)) as client:
                if not client.select(Select(table, (), ("_uuid",)))[0]:  # the server skips all rows if it refuses one
                    raise SchemaMismatch(f"{name} has no row in {table}")
    except OvsdbError as e:  # the server can also end after it has opened its socket
        if daemons.left < 0:
            raise
        raise InvalidValue(
            f"{path} has a database that is empty or damaged",
            option="archive",
            remedy=f"collect a new one: {e.message}",
            object=path,
        ) from e
    return f"unix:{socket}", warnings
