# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declarations of columns that belong to daemons, compared with the modules and the schemas."""

from __future__ import annotations

import json

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import EXTERNAL_IDS
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.daemon_columns import (
    _COLUMNS,
    OWNERS,
    columns_of_daemons,
)
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.daemon_keys import SHARED
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.unit.ovn.tables.test_declare import DAEMONS, ENTITIES

SCHEMAS = {"OVN_Northbound": "ovn-nb", "OVN_IC_Northbound": "ovn-ic-nb", "Open_vSwitch": "vswitch"}


def test_all_declarations_with_daemon_columns_are_listed() -> None:
    shared = {
        (e.database, e.table)
        for e in ENTITIES
        if e.foreign or any(c.daemon_keys or c.kept_keys - EXTERNAL_IDS.kept_keys for c in e.columns)
    }
    assert shared == set(SHARED), "daemon_keys.py must list each declaration in which other programs have keys or rows"


@pytest.mark.parametrize("database", SCHEMAS)
@pytest.mark.needs_sid
def test_columns_of_daemons_exist(database: str) -> None:
    known: dict[str, set[str]] = {}
    for path in schemas(SCHEMAS[database]):
        for table, content in json.loads(path.read_text())["tables"].items():
            known.setdefault(table, set()).update(content["columns"])
    for table, columns in _COLUMNS[database].items():
        assert columns <= known[table], table


def test_unmanaged_columns_belong_to_daemons() -> None:
    ephemeral: dict[str, set[str]] = {}
    databases: dict[str, str] = {entity.table: entity.database for entity in ENTITIES}
    for name in ("ovn-nb", "ovn-ic-nb"):
        for path in schemas(name):
            for table, content in json.loads(path.read_text())["tables"].items():
                ephemeral.setdefault(table, set()).update(
                    column for column, text in content["columns"].items() if text.get("ephemeral")
                )
    for table, columns in DAEMONS.items():
        assert columns <= columns_of_daemons(databases[table], table) | ephemeral.get(table, set()), table


def test_databases_of_daemons() -> None:
    assert set(OWNERS) == {"OVN_Southbound", "OVN_IC_Southbound"}
    assert not set(OWNERS) & {entity.database for entity in ENTITIES}, "no module writes tables that daemons fill"
