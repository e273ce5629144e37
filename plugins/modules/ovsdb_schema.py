#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: ovsdb_schema
short_description: Convert databases between schemas
version_added: 1.0.0
description:
  - Compares the schema of the running database with a schema file, such as the one that the packages of a new OVN
    release install, and converts the database if they differ. All rows keep their UUIDs. Works with a standalone
    database and on any member of a Raft cluster; one run converts all members.
  - The module first tests the conversion on a copy of the database, on a temporary private server. If that fails, the
    database is not changed. Check mode stops after this test. C(ovsdb-tool convert) is not used for the test because it
    does not check the rows against the indexes of the new schema.
  - The task can run on several members at once. If another member converts the database during the test of the copy,
    the task reports no change.
  - The conversion is one transaction. After it the server disconnects all clients, and they reconnect automatically. A
    large database can take longer than the 30 seconds that C(ovn-ctl) allows, so the default of O(timeout) is higher.
  - Restart a standalone server afterward. Until then, it announces the old schema to its clients.
  - Convert the database only when all its clients run a release that supports the new schema. Make a backup with
    M(northbound.ovn.ovsdb_backup) first, so that you can roll back.
author:
  - The northbound.ovn authors (@northbound-ovn)
options:
  schema:
    description: Path of the schema file. The default is the file that the OVN packages install.
    type: path
  downgrade:
    description: Allow conversion to an older schema version. Tables and columns that only the newer schema has are
      lost; RV(lost) lists them.
    type: bool
    default: false
  timeout:
    description: Seconds that the conversion may take.
    type: int
    default: 300
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._database
seealso:
  - module: northbound.ovn.ovsdb_cluster_info
    description: Shows whether a database needs a conversion.
  - module: northbound.ovn.ovsdb_backup
"""

EXAMPLES = r"""
- name: Back up the Northbound database before the conversion
  northbound.ovn.ovsdb_backup:
    database: OVN_Northbound

- name: Test the conversion on a copy
  northbound.ovn.ovsdb_schema:
    database: OVN_Northbound
  check_mode: true

- name: Convert the Northbound database to the installed schema
  northbound.ovn.ovsdb_schema:
    database: OVN_Northbound
"""

RETURN = r"""
version:
  description: Schema version of the database before the task converted it.
  returned: success
  type: str
  sample: 7.0.0
wanted:
  description: Schema version of the file.
  returned: success
  type: str
  sample: 7.11.0
lost:
  description: Tables, and columns as C(TABLE.COLUMN), that the database has and the schema file does not.
  returned: success
  type: list
  elements: str
  sample: []
seconds:
  description: Duration of the conversion in seconds.
  returned: when the database was converted
  type: float
  sample: 0.4
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import json
import os
import shutil
import tempfile
import time
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._base.time_limit import wait_until
from ansible_collections.northbound.ovn.plugins.module_utils._base.untrusted_files import read_text
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.backup import fetch
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import (
    ClusterError,
    Database,
    database,
    patient,
    run_tool,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.rehearsal import is_downgrade, rehearse
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.server import (
    SERVER_SPEC,
    ask_server,
    compare_schema,
    served_schema,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded


def lost_columns(current: dict[str, Any], wanted: dict[str, Any]) -> list[str]:
    """The tables and columns that the current schema has and the wanted one does not."""
    lost = []
    for table, definition in current["tables"].items():
        there = wanted["tables"].get(table)
        if there is None:
            lost.append(table)
        else:
            lost += [f"{table}.{column}" for column in definition["columns"] if column not in there["columns"]]
    return sorted(lost)


def convert_a_copy(module: AnsibleModule, db: Database, file: str) -> None:
    """Convert a copy with all rows, to find errors before the database is changed."""
    folder = tempfile.mkdtemp(prefix="ovsdb-schema-", dir=module.tmpdir)
    try:
        fetch(module.run_command, db, f"{folder}/copy", module.params["timeout"])
        rehearse(
            module.run_command,
            module.get_bin_path("ovsdb-server", required=True),
            folder,
            db.name,
            file,
            module.params["timeout"],
        )
    except ClusterError as error:
        raise ClusterError(
            f"{db.name}: the conversion of a copy failed, so the database is unchanged: {error}"
        ) from error
    finally:
        shutil.rmtree(folder, ignore_errors=True)


def read_schema(db: Database, file: str) -> dict[str, Any]:
    """The schema in a file, which must belong to this database."""
    try:
        schema: dict[str, Any] = json.loads(read_text(file))
        name = schema["name"]
    except FileNotFoundError as error:
        raise InvalidValue(f"the file {file} does not exist.", option="schema") from error
    except (ValueError, KeyError, TypeError) as error:
        raise InvalidValue(f"{file} is not a valid database schema: {error}.", option="schema") from error
    if name != db.name:
        raise InvalidValue(f"{file} is the schema of {name}, not of {db.name}.", option="schema")
    return schema


def compare(module: AnsibleModule, db: Database, file: str) -> dict[str, Any]:
    """Compare the schemas, and return the result of the task.

    Fails if the conversion is needed but not possible or not allowed.
    """
    run = module.run_command
    params = module.params
    schema = read_schema(db, file)
    server = ask_server(run, f"unix:{db.socket}", db.name, params["timeout"])
    if server["model"] == "relay":
        raise ClusterError(
            f"{db.name}: the server on this host is a relay. Run the conversion on a host that has the database."
        )
    if not server["connected"]:
        raise ClusterError(
            f"{db.name}: this member is disconnected from its cluster. A conversion needs a majority of the members."
        )
    found = compare_schema(run, db, file, params["timeout"])
    version = found["version"]
    wanted = found["wanted"]
    lost = lost_columns(served_schema(run, f"unix:{db.socket}", db.name, params["timeout"]), schema)
    result: dict[str, Any] = {"changed": found["needs_conversion"], "version": version, "wanted": wanted, "lost": lost}
    result["diff"] = {
        "before": {"schema": version},
        "after": {"schema": wanted if found["needs_conversion"] else version},
    }
    if found["needs_conversion"] and is_downgrade(version, wanted) and not params["downgrade"]:
        raise ClusterError(
            f"{db.name}: the schema {wanted} in {file} is older than the schema {version} of the database."
            f" The conversion would lose {', '.join(lost) or 'no data'}. To convert anyway, set 'downgrade'."
        )
    return result


def convert(module: AnsibleModule, db: Database, file: str) -> dict[str, Any]:
    """Compare the schemas, convert a copy, convert the database, and verify the result."""
    timeout = module.params["timeout"]
    result = compare(module, db, file)
    if result["changed"]:
        convert_a_copy(module, db, file)
        # another member may have converted the database meanwhile, even to a newer schema
        result = compare(module, db, file)
    if result["changed"] and not module.check_mode:
        begin = time.monotonic()
        run_tool(
            patient(module.run_command),
            ["ovsdb-client", "-t", str(timeout), "--no-leader-only", "convert", f"unix:{db.socket}", file],
        )
        wait_until_converted(module, db, file, begin + timeout)
        result["seconds"] = round(time.monotonic() - begin, 3)
    return result


def wait_until_converted(module: AnsibleModule, db: Database, file: str, deadline: float) -> None:
    """Wait until this member has the new schema. A follower gets it shortly after the leader."""
    found = wait_until(
        lambda: compare_schema(module.run_command, db, file, module.params["timeout"]),
        deadline,
        0.1,
        lambda found: not found["needs_conversion"],
    )
    if found["needs_conversion"]:
        raise ClusterError(
            f"{db.name}: the server accepted the conversion but still has the schema {found['version']}."
        )


def main() -> None:
    module = AnsibleModule(
        argument_spec={
            **SERVER_SPEC,
            "schema": {"type": "path"},
            "downgrade": {"type": "bool", "default": False},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    db = database(module.params["database"], run_directory=module.params["run_directory"])
    guarded(module, lambda: convert(module, db, os.path.abspath(module.params["schema"] or db.schema)))


if __name__ == "__main__":
    main()
