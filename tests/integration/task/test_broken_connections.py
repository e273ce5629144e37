# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A task whose connection breaks at every request ends as it would have without the faults."""

from __future__ import annotations

import json
import os
import re
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Optional
from unittest import mock

import pytest
from ansible_collections.northbound.ovn.tests.support.dump import canonical
from ansible_collections.northbound.ovn.tests.support.fakes.breaking_proxy import (
    BreakingProxy,
    Fault,
    FaultPlan,
    Kind,
    Moment,
)
from ansible_collections.northbound.ovn.tests.support.network_databases import add_site, shop, team
from ansible_collections.northbound.ovn.tests.support.ovn import northd
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, ROOT, suites
from ansible_collections.northbound.ovn.tests.support.raft import Cluster
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.rpc import Rpc
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT

pytestmark = [pytest.mark.slow, pytest.mark.generated]

AT_WRITES = [
    Fault(Moment.INSTEAD, replaces_leader=True),
    Fault(Moment.BEFORE, replaces_leader=False),
    Fault(Moment.AFTER, replaces_leader=True),
    Fault(Moment.INSTEAD, replaces_leader=False),
    Fault(Moment.BEFORE, replaces_leader=True),
    Fault(Moment.AFTER, replaces_leader=False),
]
SEEDS = range(int(os.environ.get("CONNECTION_SEEDS", "7")))
EVERY_LEADER = 6  # the seed with which each fault replaces the leader
RELEASE = max(suites())

CONNECTION = {"from": "web-1", "to": "db-1", "protocol": "tcp", "destination_port": 5432}
EXPECTATIONS = [
    {
        "from": {"ports": ["web-1"]},
        "to": {"ports": ["db-1"]},
        "protocol": "tcp",
        "destination_ports": [5432],
        "expect": "allow",
    }
]
QUERIES: dict[str, dict[str, Any]] = {
    "address_conflict_info": {},
    "capture_point_info": {"port": "db-1"},
    "chassis_info": {},
    "nb_info": {"tables": {"Logical_Switch": {}}, "resolve_references": True},
    "network_info": {},
    "path_info": CONNECTION,
    "port_binding_info": {"ports": ["web-1"]},
    "reachability": {"expectations": EXPECTATIONS, "answer_by": "packets"},
    "row_info": {"tables": {"NAT": {}}},
    "sync": {"wait": "sb"},
    "topology_history_info": {},
    "topology_info": {},
    "topology_owner_info": {"owners": ["shop"]},
    "topology_preview": {"document": {"logical_switches": [{"name": "new"}]}},
    "trace_info": {**CONNECTION, "answer_by": "simulation"},
}
# OVN assigns no address to this port. Only the checks of the written rows find that, and a lost reply has their uuids.
WITHOUT_EFFECT = {
    "logical_switches": [{"name": "spare", "ports": [{"name": "spare-1", "addresses": ["dynamic"]}]}],
}
_UUID = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_CHANGE_ID = r"\d{8}T\d{6}\.\d{6}Z-[0-9a-f]{8}(\.[0-9a-f]{8})?"  # in a backup's name, with a hash of the site
_TIME = r"\d{4}-\d\d-\d\d[T ][\d:.]+"
_DIGEST = r"[0-9a-f]{32}"  # it can depend on uuids


def seeds() -> list[Any]:
    return [pytest.param(seed, marks=pytest.mark.nightly if seed else ()) for seed in SEEDS]


class ProxiedSite:
    """A Northbound cluster, a Southbound and ovn-northd. Tasks reach the databases through proxies."""

    def __init__(self, directory: Path, stack: ExitStack) -> None:
        schemas = CACHE / "schemas" / suites()[RELEASE]
        self.directory = directory
        self.schema = json.loads((schemas / "ovn-nb.ovsschema").read_text())
        self.nb = Cluster(directory, schemas / "ovn-nb.ovsschema")
        stack.callback(self.nb.stop)
        self.sb = Ovsdb(directory, schemas / "ovn-sb.ovsschema")
        stack.callback(self.sb.stop)
        stack.callback(northd(directory, self.nb, self.sb, suites()[RELEASE]).stop)
        add_site(self.sb)
        self._restarts = stack.enter_context(ThreadPoolExecutor(1))  # a daemon ends with the thread that started it
        self.proxies = [BreakingProxy(member.socket, self._replace_leader) for member in self.nb.members]
        self.nb_remotes = [proxy.remote for proxy in self.proxies]
        self.proxies.append(BreakingProxy(self.sb.socket))
        self.sb_remotes = [self.proxies[-1].remote]
        for proxy in self.proxies:
            stack.callback(proxy.close)

    def _replace_leader(self) -> None:
        self._restarts.submit(self.nb.replace_leader).result()

    @contextmanager
    def faults(self, seed: Optional[int], task: str) -> Iterator[None]:
        """Break the connections of one task, unless there is no seed."""
        if seed is None:
            yield
            return
        elections = 1 if seed == EVERY_LEADER else 0.02
        plan = FaultPlan(f"{seed} {task}", AT_WRITES[seed % len(AT_WRITES)], elections)
        for proxy in self.proxies:
            proxy.plan = plan
        try:
            yield
        finally:
            for proxy in self.proxies:
                proxy.plan = None
            self._restarts.submit(self.nb.leader).result()  # after the last restart
        assert plan.counts[Kind.HANDSHAKE], f"{task} has not used the proxies"

    def run(self, module: str, options: dict[str, Any]) -> dict[str, Any]:
        """Run a module through the proxies."""
        with mock.patch.dict(os.environ, OVN_NB_DB=",".join(self.nb_remotes), OVN_SB_DB=",".join(self.sb_remotes)):
            result = run_module(module, options, warnings=True)
        result.pop("invocation", None)
        return result

    def state(self) -> dict[str, Any]:
        """Return the rows, and the numbers of recorded changes and backups."""
        with Rpc(self.nb.leader().socket) as rpc:
            tables = {name: rpc.select(self.nb.database, name) for name in self.schema["tables"] if name != "NB_Global"}
        return {
            "rows": canonical(self.schema, tables),
            "changes": len(self.run("topology_history_info", {})["changes"]),
            "backups": len(list(self.directory.glob("backups/*/*"))),
        }

    def comparable(self, outcome: Any) -> Any:
        """Return a result without what differs between any two runs."""
        text = json.dumps(outcome).replace(str(self.directory), "")
        return json.loads(re.sub("|".join([_UUID, _CHANGE_ID, _TIME, _DIGEST]), "*", text))


def changes_of(site: ProxiedSite) -> dict[str, Callable[[], Any]]:
    """Return the tasks that write, in their order."""
    runs = RepositoryRuns(site.nb, site.sb, site.directory)
    runs.options.update(remotes=site.nb_remotes, sb_remotes=site.sb_remotes)
    runs.test_options = {"remotes": site.sb_remotes, "nb_remotes": site.nb_remotes, "answer_by": "simulation"}
    runs.commit(shop())
    options = {"wait": "sb", "backup_dir": str(runs.backups)}
    crm = team("crm", subnets={"main": {"cidr": "10.9.0.0/24"}}, workloads={"crm-1": {}, "crm-2": {}})
    smaller = {**crm, "workloads": {"crm-1": {}}, "prune_limit": "100%"}

    def apply(definition: dict[str, Any], **variables: Any) -> Any:
        runs.commit(definition)
        return runs.apply(wait="sb", timeout=TASK_TIMEOUT, **variables), runs.warnings

    return {
        "new network": lambda: site.run("network", {**crm, **options}),
        "smaller network": lambda: site.run("network", {**smaller, **options}),
        "document": lambda: site.run("topology", {"owner": "spare", "document": WITHOUT_EFFECT, **options}),
        "first apply": lambda: apply(shop()),
        "tested apply": lambda: apply(shop(workloads={"db-2": {"subnet": "db"}}), expectations=EXPECTATIONS),
        "undo": lambda: (runs.undo("shop", wait="sb", timeout=TASK_TIMEOUT), runs.warnings),
    }


def outcomes(directory: Path, seed: Optional[int]) -> Iterator[dict[str, Any]]:
    """Make all changes on a new site, and yield the result and the state after each."""
    with ExitStack() as stack:
        site = ProxiedSite(directory, stack)
        for name, task in changes_of(site).items():
            with site.faults(seed, name):
                result = task()
            yield site.comparable({"task": name, "result": result, **site.state()})


@pytest.fixture(scope="module", autouse=True)
def _programs() -> Iterator[None]:
    with pytest.MonkeyPatch.context() as monkeypatch:
        install(RELEASE, monkeypatch)
        yield


@pytest.fixture(name="without_faults", scope="module")
def _without_faults() -> list[dict[str, Any]]:
    with TemporaryDirectory() as directory:
        return list(outcomes(Path(directory), None))


@pytest.fixture(name="site", scope="module")
def _site() -> Iterator[ProxiedSite]:
    with ExitStack() as stack:
        site = ProxiedSite(Path(stack.enter_context(TemporaryDirectory())), stack)
        site.run("network", {**shop(), "wait": "sb"})
        site.sb.ctl("lsp-bind", "db-1", "elsewhere")
        for _round in range(2):  # ovn-northd reports the binding in the Northbound
            site.run("sync", {"wait": "sb"})
        yield site


@pytest.mark.nightly
@pytest.mark.parametrize("seed", SEEDS)
def test_changes(directory: Path, without_faults: list[dict[str, Any]], seed: int) -> None:
    for outcome, expected in zip(list(outcomes(directory, seed)), without_faults, strict=True):
        assert outcome == expected


@pytest.mark.parametrize("seed", seeds())
@pytest.mark.parametrize("module", QUERIES)
def test_query(site: ProxiedSite, module: str, seed: int) -> None:
    expected = site.run(module, QUERIES[module])
    with site.faults(seed, module):
        result = site.run(module, QUERIES[module])
    if module == "sync":
        assert result.pop("nb_cfg") > expected.pop("nb_cfg")
    assert site.comparable(result) == site.comparable(expected)


def test_each_query_module_is_listed() -> None:
    for path in (ROOT / "plugins/modules").glob("*_info.py"):
        reads_database = re.search(r"_connection\.(nb|sb|any)$", path.read_text(), re.MULTILINE)
        assert path.stem in QUERIES or path.stem.startswith("internal_") or not reads_database, path.stem
