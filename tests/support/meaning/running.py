# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Edit a site while real guests hold connections.

After each edit or rollback, the daemons still run, the connections that it does not concern still work, and new
connections agree with the model.
"""

from __future__ import annotations

import random
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from copy import deepcopy
from pathlib import Path
from tempfile import TemporaryDirectory

from ansible_collections.northbound.ovn.tests.support.meaning.clients import Client, Clients
from ansible_collections.northbound.ovn.tests.support.meaning.connections import name_of, sources_of
from ansible_collections.northbound.ovn.tests.support.meaning.edits import Editor
from ansible_collections.northbound.ovn.tests.support.meaning.guests import Guests
from ansible_collections.northbound.ovn.tests.support.meaning.model import (
    Connection,
    NotStated,
    Outcome,
    Site,
    source_on_uplink,
)
from ansible_collections.northbound.ovn.tests.support.meaning.network import Network, Options, Workload
from ansible_collections.northbound.ovn.tests.support.meaning.sample import Case, sample, stated_cases
from ansible_collections.northbound.ovn.tests.support.meaning.verdicts import Verdicts
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting
from ansible_collections.northbound.ovn.tests.support.traffic.barrier import wait_for_flows
from ansible_collections.northbound.ovn.tests.support.traffic.guest_lab import Lab
from ansible_collections.northbound.ovn.tests.support.traffic.wire import control

_EDITS = 8
_SHARE_OF_ROLLBACKS = 0.3
_SAMPLE_SIZE = 25  # of the connections that an edit has changed, and as many of the others
_MOST_CANDIDATES = 300  # for the sample of the others
_MOST_HELD = 100


def judge_edits(directory: Path, release: str, definitions: list[Options], seed: int) -> Verdicts:
    """Apply random edits to a running site, and roll back some of them. Stop at the first disagreement."""
    verdicts = Verdicts()
    chance = random.Random(f"{seed} edits")
    current = {definition["name"]: definition for definition in definitions}
    editors = {name: Editor(chance) for name in current}
    with running_site(verdicts, directory, release, random.Random(f"{seed} guests")) as running:
        for definition in definitions:
            running.apply(definition)
        running.check("the start")
        for _edit in range(_EDITS):
            if verdicts.disagreements:
                break
            name = chance.choice(list(current))
            title, edited = editors[name].edit(current[name])
            before = running.model
            has_changed = running.apply(edited)
            running.check(f"{title} in {name}")
            if chance.random() < _SHARE_OF_ROLLBACKS and has_changed and not verdicts.disagreements:
                running.undo(name, before)
                running.check("undo")
            else:
                current[name] = edited
    return verdicts


@contextmanager
def running_site(verdicts: Verdicts, directory: Path, release: str, chance: random.Random) -> Iterator[RunningSite]:
    with TemporaryDirectory(dir=directory) as own, ExitStack() as stack:
        lab = Lab(Path(own), release, stack)
        guests = stack.enter_context(closing(Guests(lab.host)))
        yield stack.enter_context(closing(RunningSite(verdicts, lab, guests, chance)))


class RunningSite:
    """A site with one chassis, its guests, and the model of its networks."""

    def __init__(self, verdicts: Verdicts, lab: Lab, guests: Guests, chance: random.Random) -> None:
        self.lab = lab
        self.remotes = {"remotes": lab.site.nb.remotes, "sb_remotes": lab.site.sb.remotes}
        self.model = Site([], lab.site.release)
        self.verdicts = verdicts
        self._guests = guests
        self._clients = Clients(guests)
        self._chance = chance
        self._task = {**self.remotes, "allow_interruptions": "all"}
        self._history: list[str] = []
        self._held: dict[Client, tuple[object, ...]] = {}  # with the path of each
        self._receivers: dict[str, dict[str, Outcome]] = {}  # of each connection, at the last check
        self._too_deep: set[str] = set()  # the connections that exceed the datapath's recirculation depth

    def apply(self, definition: Options) -> bool:
        """Run the `network` module, which by default does not wait. Return whether a row has changed."""
        on_one_chassis = deepcopy(definition)
        for entry in (on_one_chassis["uplink"], *on_one_chassis["workloads"].values()):
            entry["chassis"] = [self.lab.host.name]
        result, _warnings = run_accepting("network", {**self._task, **on_one_chassis}, diff=False)
        self.model = self.model.with_network(Network(definition, result["addresses"]))
        return bool(result["changed"])

    def undo(self, name: str, before: Site) -> None:
        """Roll back the last change of a network."""
        run_accepting("topology", {**self._task, "owner": name, "undo": True}, diff=False)
        self.model = before

    def check(self, title: str) -> None:
        """Let the guests follow a change, and judge its effects."""
        self._history.append(title)
        if not self._settle():
            return
        self._guests.follow(self.model)
        if not self._settle():
            return
        self._wait_for_guests()
        self._use_held_connections()
        self._open_connections()

    def close(self) -> None:
        for client in self._held:
            client.socket.close()

    def _add(self, engine: str, agrees: bool, description: str) -> None:
        self.verdicts.add(engine, agrees, f"{description}, after {', '.join(self._history)}")

    def _settle(self) -> bool:
        """Wait until the chassis is up to date. Nothing restarts a daemon here, so return whether they all run."""
        site, host = self.lab.site, self.lab.host
        daemons = (site.northd, site.nb.daemon, site.sb.daemon, host.controller, host.vswitchd, host.ovs.daemon)

        def ended() -> list[str]:
            return [f"{daemon.name} has ended: {daemon.log()[-500:]}" for daemon in daemons if not daemon.is_running]

        site.nb.transact({"op": "mutate", "table": "NB_Global", "where": [], "mutations": [["nb_cfg", "+=", 1]]})
        wanted = site.nb.row("NB_Global")["nb_cfg"]
        wait_for(
            lambda: ended() or site.nb.row("NB_Global")["hv_cfg"] >= wanted, "the chassis is up to date", pause=0.05
        )
        self._add("daemons", not ended(), str(ended()))
        return not ended()

    def _wait_for_guests(self) -> None:
        site = self.lab.site
        for workload in self.model.workloads:
            site.until(workload.name, "up", True)
        wait_for(
            lambda: not site.sb.rows("Service_Monitor", ["status", "==", "offline"]), "no backend is offline", pause=0.2
        )
        wait_for_flows()

    def _use_held_connections(self) -> None:
        for client, path in list(self._held.items()):
            if _path_of(self.model, client.connection, client.server) != path:
                del self._held[client]
                client.socket.close()
        broken = self._clients.broken(self._held)
        for client in self._held:
            self._add("held", client not in broken, f"{client.connection} has broken")

    def _open_connections(self) -> None:
        """Try the connections that the last change has affected, and others. Hold those that work."""
        cases = self._sample()
        self._guests.expire_neighbors()
        for case, client in zip(cases, self._clients.connect(case.connection for case in cases), strict=True):
            if case.outcome is Outcome.OPEN and not client.server:
                client.socket.close()
                self._retry(case)
            else:
                self._judge(case, client)

    def _retry(self, case: Case) -> None:
        """Try one connection alone. A router can drop packets while it resolves a neighbor."""
        drops = self._recirculation_drops()
        (client,) = self._clients.connect([case.connection])
        if not client.server and self._recirculation_drops() > drops:
            self.verdicts.add("guests", None, "a known problem of the userspace datapath")
            self._too_deep.add(str(case.connection))
            client.socket.close()
        else:
            self._judge(case, client)

    def _recirculation_drops(self) -> int:
        with control(self.lab.host.directory) as rpc:
            return int(rpc.call("coverage/read-counter", "datapath_drop_recirc_error"))

    def _sample(self) -> list[Case]:
        earlier, self._receivers = self._receivers, {}
        changed, unchanged = [], []
        for case in stated_cases(self.model, self._guests.by_name):
            connection = case.connection
            name = str(connection)
            receivers = self._receivers[name] = _receivers_of(self.model, connection)
            has_source = connection.source in self._guests.by_name[name_of(connection.sender)].listeners
            depends_on_backend = len({outcome is Outcome.OPEN for outcome in receivers.values()}) > 1
            if connection.service.port is None or not has_source or depends_on_backend:
                continue
            if name in self._too_deep:
                continue
            if receivers == earlier.get(name):
                unchanged.append(case)
            else:
                changed.append(case)
        count = _SAMPLE_SIZE if unchanged else 3 * _SAMPLE_SIZE
        self._chance.shuffle(unchanged)
        others = sample(self.model, unchanged[:_MOST_CANDIDATES], self._chance, _SAMPLE_SIZE)
        return [*sample(self.model, changed, self._chance, count), *others]

    def _judge(self, case: Case, client: Client) -> None:
        connection = case.connection
        expected = [""]
        if case.outcome is Outcome.OPEN:
            expected = list(self._receivers[str(connection)])
        self._add("guests", client.server in expected, f"{connection} reaches {client.server!r} instead of {expected}")

        path = _path_of(self.model, connection, client.server)
        if path and connection.service.protocol == "tcp" and len(self._held) < _MOST_HELD:
            self._held[client] = path
        else:
            client.socket.close()


def _receivers_of(site: Site, connection: Connection) -> dict[str, Outcome]:
    return {name_of(receiver): outcome for receiver, outcome in site.outcomes(connection).items()}


def _path_of(site: Site, earlier: Connection, server: str) -> tuple[object, ...]:
    """Return all that an open connection to one server depends on. An edit concerns the connection if this changes.

    The path is empty if the model does not permit the connection.
    """
    workloads = {workload.name: workload for workload in site.workloads}
    if earlier.sender and earlier.sender.name not in workloads:
        return ()
    sender, receiver = workloads.get(name_of(earlier.sender)), workloads.get(server)
    connection = earlier._replace(sender=sender)
    with suppress(NotStated):
        if _receivers_of(site, connection).get(server) is not Outcome.OPEN:
            return ()
        (route,) = [route for route in site.routes(connection) if route.receiver is receiver]
        ends = [end for end in (sender, receiver) if end]
        path: list[object] = [route.at_receiver.seen, *((end.mac, end.own, end.groups) for end in ends)]
        path += [connection.source in sources_of(end) for end in ends]  # the address can move to the receiver
        if receiver and route.is_hairpin:
            path += _listeners_of(receiver)
        is_public = any(connection.destination in network.public_addresses for network in site.networks.values())
        if is_public or len(ends) == 1:
            path += [end.floating.get(connection.source.version) for end in ends]
            path.append(sender and source_on_uplink(sender, connection.source))
        return tuple(path)
    return ()


def _listeners_of(backend: Workload) -> list[object]:
    """A backend's connections to itself share their state in OVN, and their source depends on floating IPs."""
    found: list[object] = []
    for frontend, listener in backend.network.listeners.items():
        if backend in listener.backends:
            found.append((frontend, any(other.floating for other in listener.backends)))
    return found
