# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A running copy of a network, without root and without a network interface of the machine."""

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
from .chassis import CopyChassis
from .conversation import CLIENT_PORTS, PORTLESS, ConversationResult, Question
from .conversation import ask as converse  # pylint takes the method of this name for it
from .flow_reports import Evidence
from .ip_stack import Host
from .liveness import BACKENDS, ROUTES, Liveness, check_quickly, is_noticed
from .paths import Choices, explore
from .placement import Layout
from .site import CompiledSite, wait_until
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
_NOT_ALIVE = "OVN did not find all next hops and backends of the copy alive in time"
_DOUBT = "a packet took more steps than a userspace datapath allows; the kernel datapath has no such limit"


class NetworkCopy:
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
        self._site, self._answer = site, answer
        self._chassis = {
            place.name: CopyChassis(daemons, programs, schema, number, place)
            for number, place in enumerate(layout.chassis, 1)
        }
        self._failed: dict[str, CopyChassis] = {}
        chassis = list(self._chassis.values())
        with closing(site.client("OVN_Northbound")) as northbound:
            check_quickly(northbound)
            northbound.transact([_FREE])
        for one in chassis:
            one.start(site.remote)
        for one in chassis:
            one.join(chassis)
        with ExitStack() as stack:
            self.wire = stack.enter_context(closing(Wire(daemons, chassis, layout.networks, layout.parents)))
            self._wait()
            stack.pop_all()  # `close` disconnects the hosts

    def _wait(self) -> None:
        """Wait until all chassis and ports work."""
        with closing(self._site.client("OVN_Southbound")) as southbound:
            wait_until(southbound, _REGISTERED, [{"name": name} for name in self._chassis])
            self.settle()
            # Now each chassis has its ports. What other chassis and ovn-northd do when a port is up follows.
            wait_until(southbound, _WAITING, [])
            self.settle()
            working = {row["logical_port"] for rows in native_rows(southbound, _BOUND, _LOCAL) for row in rows}
        for name in (name for one in self._chassis.values() for name in one.ports if name not in working):
            raise InvalidValue(
                f"ovn-controller of the copy does not bind the port {name}",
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
        self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question], each_way: bool = True
    ) -> list[list[ConversationResult]]:
        """Answer questions, and see at which flows their packets end.

        :param each_way: return an answer for each backend and ECMP route, instead of one for the path that OVN chooses.
        """
        with (
            closing(self._site.client("OVN_Southbound")) as southbound,
            closing(Evidence(self._chassis.values())) as evidence,
        ):
            liveness = Liveness(southbound, self._chassis.values(), self.wire, hosts, self.settle)

            def ask(choices: Choices, numbers: list[int]) -> list[ConversationResult]:
                answers: dict[int, ConversationResult] = {}
                for is_repeated in (False, True):
                    unsure = [number for number in numbers if not is_repeated or not answers[number].is_certain]
                    if unsure and is_repeated:  # a loss only counts after each daemon has responded
                        liveness.settle()
                        evidence.watch(southbound)
                    if unsure and each_way:
                        evidence.select(choices)
                    answers.update(zip(unsure, self.ask_at_once(hosts, [questions[number] for number in unsure])))
                return [answers[number] if each_way else replace(answers[number], choices={}) for number in numbers]

            self.wire.evidence = evidence
            try:
                missing = liveness.wait()
                # a late reply must not change the groups while packets are pinned to their buckets
                if self._check_backends(_NEVER):
                    liveness.settle()
                    missing = liveness.wait() if liveness.missing() - missing else missing
                while True:
                    evidence.watch(southbound)
                    found = explore(len(questions), ask)
                    evidence.release()
                    if liveness.missing() <= missing:  # otherwise a session went down while a daemon stalled
                        return [[_doubted(answer, missing) for answer in some] for some in found]
                    missing = liveness.wait()
            finally:
                self.wire.evidence = None
                self._check_backends(1)

    def _check_backends(self, failures: int) -> bool:
        with closing(self._site.client("OVN_Northbound")) as northbound:
            return check_quickly(northbound, failures)

    def ask_at_once(
        self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]
    ) -> list[ConversationResult]:
        """Answer questions without waiting until OVN has noticed failures."""
        answers = {
            index: answer
            for some in self._rounds(questions)
            for index, answer in zip(some, self._ask(hosts, [questions[index] for index in some]))
        }
        return [answers[index] for index in range(len(questions))]

    def _rounds(self, questions: Sequence[Question]) -> Iterator[list[int]]:
        """Return the questions that can be asked at once: connection tracking takes packets without ports for replies
        to others between the same hosts.
        """
        limits = {"ip": PORTLESS, **({} if all(one.tracks_sctp() for one in self._chassis.values()) else {"sctp": 1})}
        kinds = defaultdict[str, list[int]](list)
        for index, question in enumerate(questions):
            kinds[question.protocol if question.protocol in limits else ""].append(index)
        for kind, some in kinds.items():
            limit = limits.get(kind, CLIENT_PORTS)
            yield from (some[start : start + limit] for start in range(0, len(some), limit))

    def _ask(self, hosts: Mapping[str, Sequence[Host]], questions: Sequence[Question]) -> list[ConversationResult]:
        """Find the questions whose packets only the userspace datapath has dropped, by asking smaller and smaller
        groups.
        """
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
        for some in filter(None, (lost[:middle], lost[middle:])):
            for index, answer in zip(some, self._ask(hosts, [questions[index] for index in some])):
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


def _doubted(answer: ConversationResult, missing: Collection[str]) -> ConversationResult:
    """Return an answer, with a doubt if its packets were lost where a route or backend can have been missing."""
    stage = answer.end[-1].stage if answer.end else ""
    depends = (ROUTES in missing and not is_rule(stage)) or (BACKENDS in missing and stage.endswith(("_lb", "_dnat")))
    return replace(answer, doubt=_NOT_ALIVE) if depends and not answer.connects and not answer.arrived else answer
