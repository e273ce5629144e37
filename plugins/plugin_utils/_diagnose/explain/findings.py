# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What controller_info has found on the chassis of a path. The playbook health reports the same findings."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Optional

from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.daemon_findings import lacks_southbound
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults.tunnel_findings import wrong_address
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.finding import from_finding, to_finding
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.vlans import missing
from ansible_collections.northbound.ovn.plugins.module_utils._diagnose.explain.cause import Cause

from .options import needs

Row = Mapping[str, Any]
HARMLESS = ("spare_down", "uplink_unknown")  # findings that show no reason for a loss
_SUBJECTS = {"port": "ports", "network": "networks", "peer": "peers"}
# of findings, as causes
_CODES = {
    "no_uplink": "no_link",
    "uplink_down": "no_link",
    "no_bridge": "no_bridge_mapping",
    "bridge_empty": "no_flows",
}


class PathFindings:
    """The findings that concern a path.

    :param answers: the results of controller_info, by chassis.
    """

    def __init__(self, path: Row, answers: Mapping[str, Row]) -> None:
        self._path, self._answers = path, answers
        self._found: list[tuple[str, Row]] = []
        # by chassis, the first of the other ports, networks and tunnels that has a finding
        self.others: dict[str, str] = {}
        ports = [port for chassis in path["chassis"] for port in chassis["interfaces"]]
        for chassis in path["chassis"]:
            # another chassis can have an interface for a port, too
            name, needed = (chassis["name"], {**needs(path, chassis), "ports": ports})
            for finding in (
                *answers.get(name, {}).get("findings", ()),
                *_wrong_vlans(path, name, answers.get(name, {})),
            ):
                if finding["port"] in ports or all(
                    finding[subject] in (None, *needed[option]) for subject, option in _SUBJECTS.items()
                ):
                    self._found.append((name, finding))
                else:
                    self.others.setdefault(
                        name, finding["port"] or finding["network"] or f"the tunnel to {finding['peer']}"
                    )

    def of(self, chassis: Optional[str], *stops: str) -> list[Cause]:
        """Return the findings of one chassis, or of all, that stop this much."""
        return [_cause(name, one) for name, one in self._found if chassis in (None, name) and one["stops"] in stops]

    def without_southbound(self) -> list[Cause]:
        """Return the findings that a Southbound without a quorum explains."""
        found = ((name, one, self._answers[name]["chassis"]["connection"]) for name, one in self._found)
        return [_cause(name, one) for name, one, connection in found if lacks_southbound(from_finding(one), connection)]

    def inside(self, chassis: str) -> list[Cause]:
        """Return the findings that can stop a packet inside a chassis."""
        found = (
            one
            for name, one in self._found
            if name == chassis and one["stops"] != "changes" and one["code"] not in HARMLESS
        )
        return [_cause(chassis, one) for one in found if one["port"] or not one["peer"]]

    def behind(self, link: Row) -> list[Cause]:
        """Return the findings that can stop a packet after it has left Open vSwitch for a physical network."""
        found = (
            one
            for name, one in self._found
            if (name, one["network"]) == (link["chassis"], link["network"]) and one["code"] not in HARMLESS
        )
        return [_cause(link["chassis"], one) for one in found]

    def between(self, chassis: str, other: str) -> Iterator[Cause]:
        """Yield the findings that explain why no packet crosses the tunnel between two chassis."""
        found = [_cause(name, one) for name, one in self._found if {name, one["peer"]} == {chassis, other}]
        yield from (one for one in found if one.code != "tunnel_down")
        for name in (chassis, other):
            state = self._answers.get(name, {}).get("chassis") or {}
            # by itself, this is no fault: NAT can translate the address
            if state.get("encaps") and state["mtu"] is None:
                yield _cause(name, to_finding(wrong_address([one["ip"] for one in state["encaps"]])))
        yield from found

    def unreachable(self, chassis: str, seen: str = "") -> Iterator[Cause]:
        """Yield a cause if a chassis of the inventory has not answered."""
        answer = self._answers.get(chassis)
        if answer is not None and "findings" not in answer:
            text = f"{chassis} is unreachable." if answer.get("unreachable") else f"The check of {chassis} failed."
            yield Cause(
                "host_failed",
                text,
                f"{seen} {answer.get('msg', '')}".strip(),
                f"Check whether {chassis} is running, and its network.",
                chassis,
            )

    def healthy_steps(self) -> Iterator[str]:
        """Yield what was checked on each chassis, and works."""
        yield from (
            f"checked on {name}: {', '.join(answer['checked'])}"
            for name, answer in self._answers.items()
            if answer.get("checked")
        )

    def unknown(self) -> Iterator[str]:
        """Yield the chassis that were not checked."""
        for name in (chassis["name"] for chassis in self._path["chassis"]):
            if name not in self._answers:
                yield f"the state of {name}, which is not in the inventory or in this run"


def _wrong_vlans(path: Row, chassis: str, answer: Row) -> Iterator[Row]:
    links = [one for one in (*path["exits"], *path["entrances"]) if one["chassis"] == chassis]
    for link in (
        (*links, *(one for one in path["crossings"] if chassis in (one["from"], one["to"])))
        if "chassis" in answer
        else ()
    ):
        yield from (to_finding(one) for one in missing(answer["chassis"], link["network"], link["port"], link["vlan"]))


def _cause(chassis: str, finding: Row) -> Cause:
    return Cause(
        _CODES.get(finding["code"]) or finding["code"],
        f"{chassis}: {finding['text']}",
        finding["seen"],
        finding["remedy"],
        chassis,
    )
