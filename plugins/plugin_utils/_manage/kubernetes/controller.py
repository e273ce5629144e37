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
from collections.abc import Iterable
from typing import Optional

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import ConnectFailed, OvsdbError, printable
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.client import Select
from ansible_collections.northbound.ovn.plugins.module_utils._base.ovsdb.connection import Tls
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.southbound.wait import increment, incremented

from .addresses import Leases, is_balancer, published
from .api import Api, ApiError, Store
from .document import ClusterDocument, cluster_id, desired
from .northbound import LockedNorthbound
from .objects import KINDS, RULES, Objects, Refusals, title
from .settings import Settings, Unusable
from .site import ExistingRows, read_site

# Seconds between two checks of the lock, two readings of the site, two comparisons of all rows, and two Events with the
# same text.
TICK, SITE, WHOLE, REMIND = 1, 5, 60, 1800
RETRY = 3  # seconds after an error
# seconds without a Northbound after which the process ends, so that systemd starts it with the current certificate
PATIENCE = 30
RELEASED = 50  # addresses for which all chassis are asked to confirm that they have forgotten them
EVENTS = 20  # in one step
# new objects after which Python searches for cycles; with its default, each document would cause many searches
COLLECT = 1_000_000


class Controller:
    """One controller. It only writes while it has the lock of the Northbound, and current objects of all kinds."""

    def __init__(self, settings: Settings, api: Api, northbound: LockedNorthbound) -> None:
        self._settings, self._api, self._northbound = settings, api, northbound
        self.changed = threading.Event()
        self.stores = {kind: Store(api, kind, self.changed) for kind in KINDS}
        self._leases: Optional[Leases] = None  # unknown until this controller is active, and after an error
        self._site = ExistingRows()
        self._site_due = self.whole_due = 0.0
        self._barrier: Optional[tuple[int, frozenset[str]]] = (
            None  # the released addresses that are free when the chassis have this nb_cfg
        )
        self._refused: Refusals = []
        self._told: dict[tuple[str, str], float] = {}

    def step(self) -> str:
        """Apply what has changed, and return the state of the controller."""
        self._northbound.deadline = time.monotonic() + 5
        leases, self._leases = self._leases, None
        for problem in filter(None, (store.problem for store in self.stores.values())):
            self._northbound.close()  # a controller on another host may reach the API server
            raise Unusable(problem)
        is_starting = any(store.problem is None for store in self.stores.values())
        if is_starting or not self._northbound.is_active():
            self.changed.clear()
            return "starting" if is_starting else "standby"
        now = time.monotonic()
        self._northbound.deadline = now + 60
        is_whole = now >= self.whole_due
        if leases is None or now >= self._site_due:
            site = read_site(self._northbound, self._settings)
            if leases is None or not self._northbound.is_known():
                leases, self._barrier, is_whole = self._northbound.load(cluster_id(self._objects(KINDS))), None, True
            self._site, self._site_due, is_whole = site, now + SITE, is_whole or site != self._site
        if (
            self._barrier
            and self._northbound.select(Select("NB_Global", (("hv_cfg", ">=", self._barrier[0]),), ("_uuid",)))[0]
        ):
            leases, self._barrier = leases._replace(released=leases.released - self._barrier[1]), None
            self.changed.set()
        if is_whole or self.changed.is_set():
            leases = self._reconcile(leases, is_whole)
        if is_whole:
            self.whole_due = now + WHOLE
            gc.collect()
        self._leases = leases
        self._tell()
        missing = f"; missing in the Northbound: {', '.join(self._site.missing)}" if self._site.missing else ""
        return (
            f"active: {len(leases.used)} pods, {len({title(one) for one, dummy in self._refused})} refused "
            f"objects{missing}"
        )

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
        found = desired(objects, leases, self._site, self._settings)
        counts = self._northbound.write(found.document, is_whole)
        if counts:
            say(
                "; ".join(
                    f"{action} {', '.join(f'{number} {table}' for table, number in tables.items())}"
                    for action, tables in counts.items()
                    if tables
                )
            )
        released, self._refused = found.leases.released, found.refused
        if released and not self._barrier and (found.is_short or len(released) >= RELEASED):
            self._barrier = (
                incremented(self._northbound, self._northbound.transact(increment(self._northbound, "hv"))),
                released,
            )
        self._publish(objects, found)
        return found.leases

    def _publish(self, objects: Objects, found: ClusterDocument) -> None:
        """Write the addresses of LoadBalancers, which now work."""
        outdated = [
            one
            for one in objects["Service"]
            if is_balancer(one) and published(one) != found.balancers[one["metadata"]["uid"]]
        ]
        for one in outdated:
            try:
                self._api.publish(one, found.balancers[one["metadata"]["uid"]])
            except ApiError as error:
                self._refused.append((one, f"its status cannot be written: {error}"))
        if outdated:
            self.stores["Service"].read()  # before the next Service gets an address

    def _tell(self) -> None:
        """Create the Events for refused objects. Kubernetes removes an Event after an hour."""
        now, current = time.monotonic(), {(one["metadata"]["uid"], reason): one for one, reason in self._refused}
        self._told = {key: due for key, due in self._told.items() if key in current and now < due}
        for key in [key for key in current if key not in self._told][:EVENTS]:
            self._told[key] = now + REMIND
            say(f"refused {title(current[key])}: {key[1]}")
            try:
                self._api.create_event(current[key], key[1])
            except ApiError as error:  # for instance in a namespace that is being deleted
                say(str(error))

    def run(self) -> int:
        """Work until the Northbound is unreachable for a long time, or a watch has crashed."""
        threads = [threading.Thread(target=store.follow, daemon=True) for store in self.stores.values()]
        for thread in threads:
            thread.start()
        state, reached = "", time.monotonic()
        while all(thread.is_alive() for thread in threads) and time.monotonic() < reached + PATIENCE:
            before, is_lost = state, False
            try:
                state = self.step()
            except (OvsdbError, Unusable) as error:
                state, is_lost = f"failing: {error}", isinstance(error, ConnectFailed)
            reached = reached if is_lost else time.monotonic()
            notify(state)
            if state.partition(":")[0] != before.partition(":")[0] or (state != before and state.startswith("failing")):
                say(state)
            if state.startswith("failing"):
                time.sleep(RETRY if before.startswith("failing") else 0.2)  # no event tells when an error has ended
            else:
                self.changed.wait(TICK)
        return 1


def say(text: str) -> None:
    """Write a line to the journal."""
    print(printable(text)[:2000], flush=True)


def notify(state: str) -> None:
    """Tell systemd that the controller is alive, and its state for `systemctl status`."""
    if path := os.environ.get("NOTIFY_SOCKET"):
        with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
            systemd.sendto(
                f"WATCHDOG=1\nSTATUS={' '.join(printable(state).split())[:1000]}".encode(), path.replace("@", "\0", 1)
            )


def main(directory: str) -> int:
    """Run with the files of a directory: settings.json, kubeconfig, and with TLS key.pem, cert.pem and ca.pem."""
    gc.set_threshold(COLLECT)
    with open(f"{directory}/settings.json", encoding="utf-8") as file:
        given = json.load(file)
    tls = (
        Tls(*(f"{directory}/{name}.pem" for name in ("key", "cert", "ca")))
        if os.path.exists(f"{directory}/key.pem")
        else None
    )
    try:
        controller = Controller(
            Settings.of(given),
            Api(f"{directory}/kubeconfig"),
            LockedNorthbound(given["remotes"], tls, given.get("local", "")),
        )
    except (OvsdbError, Unusable) as error:
        notify(f"failing: {error}")
        print(error, file=sys.stderr)
        return 1
    return controller.run()
