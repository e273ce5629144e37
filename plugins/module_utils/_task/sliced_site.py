# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Give a question only the slice of a site that it can reach.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

import time
from contextlib import ExitStack, closing, suppress
from typing import Any, NamedTuple, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.disk import create_private
from .._base.errors import ConnectFailed, SchemaMismatch, Timeout
from .._base.ovsdb.client import Client
from .._base.ovsdb.excerpt import Excerpt
from .._base.program.daemons import DaemonFailed, Daemons, NotIsolated
from .._ovn.slice.finder import FindIslands, IslandFinder, required
from .._ovn.slice.northbound import NorthboundSlice, check_size
from .._ovn.slice.outline import NoSlice, SiteOutline
from .._ovn.slice.rest import note_rest
from .._ovn.slice.southbound import SouthboundSlice
from .._verify.sandbox.site import serve_files
from .module import NORTHBOUND, SOUTHBOUND, has_change, has_no_site, tls

_ATTEMPTS = 3  # to read a slice while none of its rows changes
_SHARE = 0.5  # of the time limit


class SliceRequest(NamedTuple):
    """What a question needs of a site.

    :param with_flows: it runs ovn-trace on the Southbound.
    :param with_names: its answer has the shortest names that are unique in the site.
    """

    find_islands: FindIslands
    with_flows: bool = True
    with_names: bool = True


def cut_northbound(client: Client, request: SliceRequest, network: Optional[str] = None) -> NorthboundSlice:
    """Return the slice for a question.

    :param network: the name of the network definition that the task has given.
    :raises NoSlice: it needs the whole site.
    """
    outline = SiteOutline(client)
    check_size(outline)
    part = NorthboundSlice(outline, required(request.find_islands(IslandFinder(outline), network)))
    note_rest(part, with_names=request.with_names)
    return part


def is_cut_in_sandbox(params: dict[str, Any]) -> bool:
    """Return whether the task has its own rows. They choose addresses and peers, so they need the whole Northbound."""
    return has_change(params) or has_no_site(params)


def write_excerpt(excerpt: Excerpt, path: str) -> None:
    """Write a new database file."""
    with create_private(path) as file:
        file.write(excerpt.database_file())


def serve_slice(module: AnsibleModule, stack: ExitStack, request: SliceRequest) -> None:
    """Serve the slice of both databases, and replace the module's connections by those to this server.

    The connections stay if there is no slice, or if this host cannot serve one. The question then reports a database
    that it needs and cannot reach.
    """
    params = module.params
    server = module.get_bin_path("ovsdb-server")
    if not server or not params["nb_remotes"] or is_cut_in_sandbox(params):
        return
    with suppress(NoSlice, ConnectFailed, Timeout, NotIsolated, DaemonFailed):
        excerpts = _read_slice(params, request)
        daemons = stack.enter_context(Daemons(module.run_command, time.monotonic() + params["timeout"]))
        remote = _serve(daemons, server, excerpts)
        to_slice = {"remotes": [remote], "nb_remotes": [remote], "private_key": None}
        stack.callback(params.update, {option: params[option] for option in to_slice})
        params.update(to_slice)


def _read_slice(params: dict[str, Any], request: SliceRequest) -> dict[str, Excerpt]:
    """Return the slice of each database."""
    options = (tls(params), params["timeout"] * _SHARE, params["leader_only"])
    with (
        closing(Client(NORTHBOUND, params["nb_remotes"], *options)) as nb_client,
        closing(Client(SOUTHBOUND, params["remotes"], *options)) as sb_client,
    ):
        for _attempt in range(_ATTEMPTS):
            northbound = cut_northbound(nb_client, request)
            southbound = SouthboundSlice(sb_client, northbound)
            if request.with_flows:
                southbound.take_flows()
            if northbound.is_current() and southbound.is_current():
                return {NORTHBOUND: northbound.excerpt, SOUTHBOUND: southbound.excerpt}
    raise NoSlice


def _serve(daemons: Daemons, server: str, excerpts: dict[str, Excerpt]) -> str:
    files = []
    for database, excerpt in excerpts.items():
        files.append(f"{daemons.folder}/{database}.db")
        write_excerpt(excerpt, files[-1])
    try:
        return serve_files(daemons, server, files)
    except SchemaMismatch as e:
        raise NoSlice from e
