# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the Northbound equal to the objects of a cluster.

The role ovn_kubernetes runs this on each central host, without Ansible.
"""

from __future__ import annotations

import gc
import json
import os
import socket
import sys
import threading
import time
from collections.abc import Iterable, Mapping
from enum import Enum
from typing import NamedTuple, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed, TaskError
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import Tls
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.wait import request_report

from .addresses import Leases, is_balancer, published
from .api import Api, ApiError, Store
from .document import ClusterDocument, cluster_id, desired
from .northbound import LockedNorthbound
from .objects import KINDS, RULES, Objects, Refusals, title
from .settings import Settings, Unusable
from .site import ExistingRows, read_site

TICK = 1  # seconds between two checks of the lock
SITE = 5  # seconds between two readings of the site
WHOLE = 60  # seconds between two comparisons of all rows
REMIND = 1800  # seconds between two Events with the same text
RETRY = 3  # seconds after an error
# seconds without a Northbound after which the process ends, so that systemd starts it with the current certificate
PATIENCE = 30
RELEASED = 50  # addresses for which all chassis are asked to confirm that they have forgotten them
EVENTS = 20  # in one step
# new objects after which Python searches for cycles; with its default, each document would cause many searches
COLLECT = 1_000_000


class Activity(Enum):
    """What a controller does. The health check reads these words in the status of the service."""

    STARTING = "starting"
    STANDBY = "standby"
    ACTIVE = "active"
    FAILING = "failing"


class ClusterControllerState(NamedTuple):
    """The activity of a controller, with details for people."""

    activity: Activity
    details: Optional[str] = None

    def __str__(self) -> str:
        if self.details is None:
            return self.activity.value
        return f"{self.activity.value}: {self.details}"

    def is_news(self, before: Optional[ClusterControllerState]) -> bool:
        """Whether the journal gets a line: for each new activity, and for each new error."""
        if before is None or self.activity is not before.activity:
            return True
        return self.activity is Activity.FAILING and self.details != before.details


class _Barrier(NamedTuple):
    """Released addresses that are free as soon as all chassis have reached `nb_cfg`."""

    nb_cfg: int
    addresses: frozenset[str]


class Controller:
    """One controller. It only writes while it has the lock of the Northbound, and current objects of all kinds."""

    def __init__(self, settings: Settings, api: Api, northbound: LockedNorthbound) -> None:
        self._settings = settings
        self._api = api
        self._northbound = northbound
        self.changed = threading.Event()
        self.stores = {kind: Store(api, kind, self.changed) for kind in KINDS}
        self._leases: Optional[Leases] = None  # unknown until this controller is active, and after an error
        self._site = ExistingRows()
        self._site_due = 0.0
        self.whole_due = 0.0
        self._barrier: Optional[_Barrier] = None
        self._refused: Refusals = []
        self._told: dict[tuple[str, str], float] = {}

    def step(self) -> ClusterControllerState:
        """Apply what has changed, and return the state of the controller."""
        self._northbound.deadline = time.monotonic() + 5
        leases = self._leases
        self._leases = None
        self._check_stores()
        is_starting = any(store.problem is None for store in self.stores.values())
        if is_starting or not self._northbound.is_active():
            self.changed.clear()
            return ClusterControllerState(Activity.STARTING if is_starting else Activity.STANDBY)

        self._leases = leases = self._work(leases)
        self._tell()
        refused = {title(refused_object) for refused_object, _reason in self._refused}
        details = f"{len(leases.used)} pods, {len(refused)} refused objects"
        if self._site.missing:
            details += f"; missing in the Northbound: {', '.join(self._site.missing)}"
        return ClusterControllerState(Activity.ACTIVE, details)

    def _check_stores(self) -> None:
        """Give up the lock if objects may be out of date: a controller on another host may reach the API server."""
        for store in self.stores.values():
            problem = store.problem
            if problem:
                self._northbound.close()
                raise Unusable(problem)

    def _work(self, leases: Optional[Leases]) -> Leases:
        """Do what is due for the active controller, and return the leases afterwards."""
        now = time.monotonic()
        self._northbound.deadline = now + 60
        is_whole = now >= self.whole_due
        if leases is None or now >= self._site_due:
            site = read_site(self._northbound, self._settings)
            if leases is None or not self._northbound.is_known():
                leases = self._northbound.load(cluster_id(self._objects(KINDS)))
                self._barrier = None
                is_whole = True
            if site != self._site:
                is_whole = True
            self._site = site
            self._site_due = now + SITE

        leases = self._free_released(leases)
        if is_whole or self.changed.is_set():
            leases = self._reconcile(leases, is_whole)
        if is_whole:
            self.whole_due = now + WHOLE
            gc.collect()
        return leases

    def _free_released(self, leases: Leases) -> Leases:
        """Return the leases without the released addresses that all chassis have forgotten."""
        barrier = self._barrier
        if barrier is None:
            return leases
        (reached,) = self._northbound.select(Select("NB_Global", (("hv_cfg", ">=", barrier.nb_cfg),), ("_uuid",)))
        if not reached:
            return leases
        self._barrier = None
        self.changed.set()
        return leases._replace(released=leases.released - barrier.addresses)

    def _objects(self, listed: Iterable[str] = ()) -> Objects:
        """Return all objects, after listing those of some kinds again."""
        for kind in listed:
            self.stores[kind].read()
        return {kind: store.objects() for kind, store in self.stores.items()}

    def _reconcile(self, leases: Leases, is_whole: bool) -> Leases:
        self.changed.clear()
        objects = self._objects()
        if any(pod["node"] in self._settings.nodes and pod["port"] not in leases.used for pod in objects["Pod"]):
            # watches have no common order, and a pod must not overtake an older policy
            objects = {**self._objects(RULES), "Pod": objects["Pod"]}
        cluster = desired(objects, leases, self._site, self._settings)
        counts = self._northbound.write(cluster.document, is_whole)
        if counts:
            say(_changes(counts))
        self._refused = cluster.refused
        released = cluster.leases.released
        if released and not self._barrier and (cluster.is_short or len(released) >= RELEASED):
            self._barrier = _Barrier(request_report(self._northbound, "hv"), released)
        self._publish(objects, cluster)
        return cluster.leases

    def _publish(self, objects: Objects, cluster: ClusterDocument) -> None:
        """Write the addresses of LoadBalancers, which now work."""
        outdated = [
            service
            for service in objects["Service"]
            if is_balancer(service) and published(service) != cluster.balancers[service["metadata"]["uid"]]
        ]
        for service in outdated:
            try:
                self._api.publish(service, cluster.balancers[service["metadata"]["uid"]])
            except ApiError as error:
                self._refused.append((service, f"its status cannot be written: {error}"))
        if outdated:
            self.stores["Service"].read()  # before the next Service gets an address

    def _tell(self) -> None:
        """Create the Events for refused objects. Kubernetes removes an Event after an hour."""
        now = time.monotonic()
        current = {(refused["metadata"]["uid"], reason): refused for refused, reason in self._refused}
        self._told = {key: due for key, due in self._told.items() if key in current and now < due}
        untold = [key for key in current if key not in self._told]
        for uid, reason in untold[:EVENTS]:
            self._told[uid, reason] = now + REMIND
            say(f"refused {title(current[uid, reason])}: {reason}")
            try:
                self._api.create_event(current[uid, reason], reason)
            except ApiError as error:  # for instance in a namespace that is being deleted
                say(str(error))

    def run(self) -> int:
        """Work until the Northbound is unreachable for a long time, or a watch has crashed."""
        threads = [threading.Thread(target=store.follow, daemon=True) for store in self.stores.values()]
        for thread in threads:
            thread.start()
        before = None
        reached = time.monotonic()
        while all(thread.is_alive() for thread in threads) and time.monotonic() < reached + PATIENCE:
            is_lost = False
            try:
                state = self.step()
            except (TaskError, Unusable) as error:
                state = ClusterControllerState(Activity.FAILING, str(error))
                is_lost = isinstance(error, ConnectFailed)
            if not is_lost:
                reached = time.monotonic()
            notify(state)
            if state.is_news(before):
                say(str(state))
            self._pause(state, before)
            before = state
        return 1

    def _pause(self, state: ClusterControllerState, before: Optional[ClusterControllerState]) -> None:
        """Wait for the next step. No event tells when an error has ended."""
        if state.activity is not Activity.FAILING:
            self.changed.wait(TICK)
        elif before and before.activity is Activity.FAILING:
            time.sleep(RETRY)
        else:
            time.sleep(0.2)


def _changes(counts: Mapping[str, Mapping[str, int]]) -> str:
    """Describe the numbers of changed rows, which are given by action and table."""
    parts = []
    for action, tables in counts.items():
        if tables:
            rows = ", ".join(f"{number} {table}" for table, number in tables.items())
            parts.append(f"{action} {rows}")
    return "; ".join(parts)


def say(text: str) -> None:
    """Write a line to the journal."""
    print(printable(text)[:2000], flush=True)


def notify(state: ClusterControllerState) -> None:
    """Tell systemd that the controller is alive, and its state for `systemctl status`."""
    path = os.environ.get("NOTIFY_SOCKET")
    if not path:
        return
    status = " ".join(printable(str(state)).split())[:1000]
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(f"WATCHDOG=1\nSTATUS={status}".encode(), path.replace("@", "\0", 1))


def main(directory: str) -> int:
    """Run with the files of a directory: settings.json, kubeconfig, and with TLS key.pem, cert.pem and ca.pem."""
    gc.set_threshold(COLLECT)
    with open(f"{directory}/settings.json", encoding="utf-8") as file:
        given = json.load(file)
    tls = None
    if os.path.exists(f"{directory}/key.pem"):
        tls = Tls(f"{directory}/key.pem", f"{directory}/cert.pem", f"{directory}/ca.pem")
    try:
        controller = Controller(
            Settings.of(given),
            Api(f"{directory}/kubeconfig"),
            LockedNorthbound(given["remotes"], tls, given.get("local", "")),
        )
    except (TaskError, Unusable) as error:
        notify(ClusterControllerState(Activity.FAILING, str(error)))
        print(error, file=sys.stderr)
        return 1
    return controller.run()
