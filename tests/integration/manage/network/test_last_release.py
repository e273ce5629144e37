# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that the last release has stored keep working, although this one refuses their definitions.

Real guests hold connections throughout. The model of the ported definitions says which ones must work.
"""

from __future__ import annotations

import json
import random
import shutil
from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.meaning.model import Site
from ansible_collections.northbound.ovn.tests.support.meaning.network import Network
from ansible_collections.northbound.ovn.tests.support.meaning.running import RunningSite, running_site
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import run_module

pytestmark = pytest.mark.slow
STORED = Path(__file__).parent / "stored/9e4a89b5"
DEFINITIONS = yaml.safe_load((STORED / "definitions.yml").read_text())
ADDRESSES = json.loads((STORED / "addresses.json").read_text())
SHOP, CRM = DEFINITIONS["ported"]
SHOP_WITH_RETIRED = {**SHOP, "workloads": {**SHOP["workloads"], "retired": DEFINITIONS["retired"]}}


def load_rows(nb: Ovsdb) -> None:
    """Store the rows with their UUIDs, to which the journal and the backup refer."""
    operations = [{"op": "delete", "table": "NB_Global", "where": []}]
    for table, rows in json.loads((STORED / "northbound.json").read_text()).items():
        operations += [{"op": "insert", "table": table, "uuid": uuid, "row": row} for uuid, row in rows.items()]
    nb.transact(*operations)


def port_addresses(nb: Ovsdb) -> dict[str, object]:
    """Return the MAC and IP addresses of all ports, by UUID."""
    addresses = {row["_uuid"][1]: row["addresses"] for row in nb.rows("Logical_Switch_Port")}
    addresses.update({row["_uuid"][1]: (row["mac"], row["networks"]) for row in nb.rows("Logical_Router_Port")})
    return addresses


@pytest.fixture(name="site")
def _site(directory: Path) -> Iterator[RunningSite]:
    shutil.copytree(STORED / "backups", directory / "backups")
    for path in (directory / "backups", directory / "backups/shop"):
        path.chmod(0o700)
    with running_site(Verdicts(), directory, max(suites()), random.Random(0)) as site:
        load_rows(site.lab.site.nb)
        networks = [Network(SHOP, ADDRESSES["shop"]), Network(CRM, ADDRESSES["crm"])]
        site.model = Site(networks, site.model.release)
        assert_agreement(site, "the start")
        yield site


def assert_agreement(site: RunningSite, title: str) -> None:
    site.check(title)
    assert not site.verdicts.disagreements


def test_ported_definitions(site: RunningSite) -> None:
    nb = site.lab.site.nb
    stored = port_addresses(nb)
    for definition in DEFINITIONS["released"]:
        run_module("network", {**site.remotes, **definition}, fails="invalid_value", warnings=True)

    for definition in (SHOP, CRM):
        result = run_module("network", {**site.remotes, **definition}, warnings=True)
        assert result["addresses"] == ADDRESSES[definition["name"]]
    assert_agreement(site, "the upgrade")
    assert site.verdicts.counts["held known"] > 20
    assert port_addresses(nb) == stored
    for definition in (SHOP, CRM):
        assert not run_module("network", {**site.remotes, **definition}, warnings=True)["changed"]

    assert run_module("topology", {**site.remotes, "owner": "shop", "undo": True}, warnings=True)["changed"]
    assert_agreement(site, "the rollback of the upgrade")
    assert port_addresses(nb) == stored


def test_backup_of_the_last_release(site: RunningSite, directory: Path) -> None:
    task = {**site.remotes, "owner": "shop", "backup_dir": str(directory / "backups")}
    (backup,) = directory.glob("backups/shop/*.json")
    with_retired = site.model.with_network(Network(SHOP_WITH_RETIRED, ADDRESSES["shop with retired"]))

    run_module("topology", {**task, "undo": True}, warnings=True)
    site.model = with_retired
    assert_agreement(site, "undo")

    for definition in (SHOP, CRM):
        site.apply(definition)
    assert_agreement(site, "the upgrade")

    run_module("topology", {**task, "src": str(backup), "exact": True}, warnings=True)
    site.model = with_retired
    assert_agreement(site, "the restore of the file")
    result = run_module("network", {**site.remotes, **SHOP_WITH_RETIRED}, check=True, warnings=True)
    assert result["addresses"] == ADDRESSES["shop with retired"]
