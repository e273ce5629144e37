# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running sandbox, without root and without a network interface of the machine."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import ExitStack, closing
from dataclasses import replace
from typing import Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.client import Select
from ..._base.program.daemons import Daemons
from ..._ovn.southbound.read import native_rows
from ..._ovn.southbound.wait import synchronise
from ..proof.actions import is_rule
from .chassis import SandboxChassis
from .conversation import CLIENT_PORTS, PORTLESS, ConversationResult, Question
from .conversation import ask as converse  # pylint takes the method of this name for it
from .flow_reports import FlowWatcher
from .ip_stack import Host
from .liveness import BACKENDS, ROUTES, Liveness, check_quickly, is_noticed
from .paths import Choices, explore
from .placement import Layout
from .site import CompiledSite, wait_for_rows
from .wire import Wire

_REGISTERED = Select("Chassis_Private", (), ("name",))
_WAITING = Select("Port_Binding", (("chassis", "!=", ["set", []]), ("up", "==", False)), ("_uuid",))
_BOUND = Select("Port_Binding", (("chassis", "!=", ["set", []]),), ("logical_port",))
_LOCAL = Select("Port_Binding", (("type", "==", "localport"),), ("logical_port",))
# Each port is where it is plugged in, whatever else its real interface must have or do first.
_CONDITIONS = ["set", ["requested-chassis", "iface-id-ver", "activation-strategy", "vif-plug-type"]]
_FREE = {
    "op": "mutate",
    "table": "Logical_Switch_Port",
    "where": [["type", "==", ""]],
    "mutations": [["options", "delete", _CONDITIONS]],
}
_NEVER = 100_000  # missed health checks
_NOT_ALIVE = "OVN did not find all next hops and backends in the sandbox alive in time"
_DOUBT = "a packet took more steps than a userspace datapath allows; the kernel datapath has no such limit"


class Sandbox:
    """Chassis that run the network of a site.

    :param site: the databases, which ovn-northd has compiled.
    :param schema: the schema file of Open vSwitch.
    :param answer: answers questions: `ask`, or `deliver` for single packets.
    """

    def __init__(
        self,
        daemons: Daemons,
        programs: Mapping[str, str],
        schema: str,
        site: CompiledSite,
        layout: Layout,
        answer: Callable[..., list[ConversationResult]] = converse,
    ) -> None:
        self._site = site
        self._answer = answer
        self._chassis = {
            place.name: SandboxChassis(daemons, programs, schema, number, place)
            for number, place in enumerate(layout.chassis, 1)
        }
        self._failed: dict[str, SandboxChassis] = {}
        running = list(self._chassis.values())
        with closing(site.client("OVN_Northbound")) as northbound:
            check_quickly(northbound)
            northbound.transact([_FREE])
        for chassis in running:
            chassis.start(site.remote)
        for chassis in running:
            chassis.join(running)
        with ExitStack() as stack:
            self.wire = stack.enter_context(closing(Wire(daemons, running, layout.networks, layout.parents)))
            self._wait()
            stack.pop_all()  # `close` disconnects the hosts

    def _wait(self) -> None:
        """Wait until all chassis and ports work."""
        with closing(self._site.client("OVN_Southbound")) as southbound:
            wait_for_rows(southbound, _REGISTERED, [{"name": name} for name in self._chassis])
            self.settle()
            # Now each chassis has its ports. What other chassis and ovn-northd do when a port is up follows.
            wait_for_rows(southbound, _WAITING, [])
            self.settle()
            bound, local = native_rows(southbound, _BOUND, _LOCAL)
        working = {row["logical_port"] for row in bound + local}
        for chassis in self._chassis.values():
            for name in chassis.ports:
                if name not in working:
                    raise InvalidValue(
                        f"the sandbox's ovn-controller does not bind the port {name}",
                        remedy="set answer_by to simulation",
                        table="Port_Binding",
                        object=name,
                    )

    def settle(self) -> None:
        """Wait until all chassis have installed what the databases contain."""
        with closing(self._site.client("OVN_Northbound")) as northbound:
            synchronise(northbound, "hv", lambda: self._site.client("OVN_Southbound"))

    def ask(self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]) -> list[ConversationResult]:
        """Answer questions by the packets of hosts at the ports."""
        with closing(self._site.client("OVN_Southbound")) as southbound:
            Liveness(southbound, self._chassis.values(), self.wire, hosts, self.settle).wait()
        return self.ask_at_once(hosts, questions)

    def examine(
        self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question], each_path: bool = True
    ) -> list[list[ConversationResult]]:
        """Answer questions, and see at which flows their packets end.

        :param each_path: return an answer for each backend and ECMP route, and not only for those that OVN chooses.
        """
        with (
            closing(self._site.client("OVN_Southbound")) as southbound,
            closing(FlowWatcher(self._chassis.values())) as watcher,
        ):
            liveness = Liveness(southbound, self._chassis.values(), self.wire, hosts, self.settle)

            def ask_once(choices: Choices, numbers: list[int]) -> dict[int, ConversationResult]:
                if each_path:
                    watcher.select(choices)
                return dict(zip(numbers, self.ask_at_once(hosts, [questions[number] for number in numbers])))

            def ask(choices: Choices, numbers: list[int]) -> list[ConversationResult]:
                answers = ask_once(choices, numbers)
                unsure = [number for number in numbers if not answers[number].is_certain]
                if unsure:  # a loss only counts after each daemon has responded
                    liveness.settle()
                    watcher.watch(southbound)
                    answers.update(ask_once(choices, unsure))
                if each_path:
                    return [answers[number] for number in numbers]
                return [replace(answers[number], choices={}) for number in numbers]

            self.wire.watcher = watcher
            try:
                missing = self._freeze_backends(liveness)
                while True:
                    watcher.watch(southbound)
                    by_question = explore(len(questions), ask)
                    watcher.release()
                    if liveness.missing() <= missing:  # otherwise a session went down while a daemon stalled
                        return [_with_doubts(answers, missing) for answers in by_question]
                    missing = liveness.wait()
            finally:
                self.wire.watcher = None
                self._check_backends(1)

    def _freeze_backends(self, liveness: Liveness) -> set[str]:
        """Wait until OVN has found the hosts alive, and keep backends online then. Return what it has not found.

        A late reply must not change the groups while packets are pinned to their buckets.
        """
        missing = liveness.wait()
        if self._check_backends(_NEVER):
            liveness.settle()
            if liveness.missing() - missing:
                return liveness.wait()
        return missing

    def _check_backends(self, failures: int) -> bool:
        with closing(self._site.client("OVN_Northbound")) as northbound:
            return check_quickly(northbound, failures)

    def ask_at_once(
        self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]
    ) -> list[ConversationResult]:
        """Answer questions without waiting until OVN has noticed failures."""
        answers: dict[int, ConversationResult] = {}
        for indexes in self._rounds(questions):
            answers.update(zip(indexes, self._ask(hosts, [questions[index] for index in indexes])))
        return [answers[index] for index in range(len(questions))]

    def _rounds(self, questions: Sequence[Question]) -> Iterator[list[int]]:
        """Yield the indexes of the questions that can be asked at once.

        Connection tracking takes packets without ports for replies to others between the same hosts.
        """
        limits = {"ip": PORTLESS}
        if not all(chassis.tracks_sctp() for chassis in self._chassis.values()):
            limits["sctp"] = 1
        by_kind = defaultdict[str, list[int]](list)
        for index, question in enumerate(questions):
            kind = question.protocol if question.protocol in limits else ""
            by_kind[kind].append(index)
        for kind, indexes in by_kind.items():
            limit = limits.get(kind, CLIENT_PORTS)
            for start in range(0, len(indexes), limit):
                yield indexes[start : start + limit]

    def _ask(self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]) -> list[ConversationResult]:
        """Answer questions, and find by bisection those whose packets only the userspace datapath has dropped."""
        for chassis in self._chassis.values():
            chassis.forget()
        before = self._dropped()
        answers = self._answer(self.wire, hosts, questions)
        lost = [index for index, answer in enumerate(answers) if not answer.connects]
        if not lost or self._dropped() == before:
            return answers
        if len(questions) == 1:
            return [replace(answers[0], doubt=_DOUBT)]
        middle = (len(lost) + 1) // 2
        for half in filter(None, (lost[:middle], lost[middle:])):
            for index, answer in zip(half, self._ask(hosts, [questions[index] for index in half])):
                answers[index] = answer
        return answers

    def _dropped(self) -> int:
        return sum(chassis.dropped() for chassis in self._chassis.values())

    def forget_neighbors(self) -> None:
        """Remove the MAC addresses that routers and switches have learned."""
        with closing(self._site.client("OVN_Southbound")) as southbound:
            southbound.transact([{"op": "delete", "table": table, "where": []} for table in ("MAC_Binding", "FDB")])
        self.settle()
        for chassis in self._chassis.values():
            chassis.clear_datapath()

    def stop_chassis(self, name: str) -> None:
        """Let a chassis fail."""
        chassis = self._failed[name] = self._chassis.pop(name)
        self.wire.unplug(chassis.sockets)
        chassis.pause()
        with closing(self._site.client("OVN_Southbound")) as southbound:  # otherwise, all would wait for its report
            southbound.transact([{"op": "delete", "table": "Chassis_Private", "where": [["name", "==", name]]}])

    def has_noticed(self) -> bool:
        """Return whether the gateways know which chassis have failed, and have installed what follows."""
        if not is_noticed(self._chassis.values()):
            return False
        self.settle()
        return True

    def continue_chassis(self, name: str) -> None:
        """Let a chassis return that has failed."""
        chassis = self._chassis[name] = self._failed.pop(name)
        chassis.resume()
        self.wire.plug(chassis.sockets)

    def lose_network(self, name: str, network: str) -> None:
        """Disconnect a chassis from a physical network."""
        self.wire.unplug([self._chassis[name].networks[network]])

    def regain_network(self, name: str, network: str) -> None:
        """Connect the chassis to the physical network again."""
        self.wire.plug([self._chassis[name].networks[network]])

    def sender(self, port: str, mac: str) -> Optional[str]:
        """Return the chassis from which a MAC address has last sent to the physical network of a port."""
        socket = self.wire.source(port, mac)
        return next((name for name, chassis in self._chassis.items() if socket in chassis.networks.values()), None)

    def close(self) -> None:
        """Disconnect the hosts."""
        self.wire.close()


def _with_doubts(answers: list[ConversationResult], missing: Collection[str]) -> list[ConversationResult]:
    return [replace(answer, doubt=_NOT_ALIVE) if _is_doubtful(answer, missing) else answer for answer in answers]


def _is_doubtful(answer: ConversationResult, missing: Collection[str]) -> bool:
    """Return whether packets were lost where a route or backend can have been missing."""
    if answer.connects or answer.arrived:
        return False
    stage = answer.end[-1].stage if answer.end else ""
    if ROUTES in missing and not is_rule(stage):
        return True
    return BACKENDS in missing and stage.endswith(("_lb", "_dnat"))
