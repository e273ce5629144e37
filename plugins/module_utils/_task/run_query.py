# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Modules that read any tables of a database.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from contextlib import closing
from typing import Any, Callable

from .._manage.any_table.query import query
from .module import any_database, start
from .outcome import guarded


def run_query(spec: dict[str, Any], database: Callable[[dict[str, Any]], str]) -> None:
    """Run a module that reads tables.

    :param spec: the options for the connection.
    :param database: returns the name of the database, given the module's options.
    """
    module = start(
        {**spec, "tables": {"type": "dict", "required": True}, "resolve_references": {"type": "bool", "default": False}}
    )
    params = module.params

    def work() -> dict[str, Any]:
        with closing(any_database(params, database(params))) as client:
            return {"changed": False, "tables": query(client, params["tables"], params["resolve_references"])}

    guarded(module, work)
