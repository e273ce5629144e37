# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve the databases of an archive in place of those of a site."""

from __future__ import annotations

from ..._base.diagnostic import Diagnostic
from ..._base.errors import InvalidValue, TaskError
from ..._base.program.daemons import Daemons
from ..._verify.sandbox.site import serve_files
from .archive import unpack_databases


def serve(daemons: Daemons, server: str, path: str) -> tuple[str, list[Diagnostic]]:
    """Start a server with both databases, and return its remote and warnings.

    No ovn-northd runs, so the Southbound stays as it was.

    :param server: the path of ovsdb-server.
    """
    files, warnings = unpack_databases(path, daemons.folder)
    try:
        return serve_files(daemons, server, files), warnings
    except TaskError as e:  # the server can also end after it has opened its socket
        if daemons.left < 0:
            raise
        raise InvalidValue(
            f"{path} has a database that is empty or damaged",
            option="archive",
            remedy=f"collect a new one: {e.message}",
            object=path,
        ) from e
