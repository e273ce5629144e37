# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask the module trace what happens to a packet, send the packet on four chassis, and compare: questions.yml in the
network of network.yml.
"""

from __future__ import annotations

import shutil
import tempfile
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import is_address
from ansible_collections.northbound.ovn.tests.support.programs import suites
from ansible_collections.northbound.ovn.tests.support.runner import UNMET, run_module
from ansible_collections.northbound.ovn.tests.support.traffic.fabric import Fabric, Question

Result = dict[str, Any]
DATA = Path(__file__).parent / "questions"
UNBOUND = "is bound to no chassis"  # the comparison respects this limit
UNFOLLOWED = "the simulation cannot follow the packet"  # the trace ends before the port that has the destination


@pytest.fixture(name="fabric", scope="module", params=suites())
def _fabric(request: pytest.FixtureRequest) -> Iterator[Fabric]:
    directory = Path(tempfile.mkdtemp(prefix="nb-", dir="/tmp"))
    fabric = Fabric(directory, request.param, yaml.safe_load((DATA / "network.yml").read_text()))
    yield fabric
    fabric.stop()
    shutil.rmtree(directory)


def questions(release: str) -> list[Question]:
    """The questions for a release."""
    found = yaml.safe_load((DATA / "questions.yml").read_text())
    return [question for question in found if str(question.pop("since", "")) <= release]


def compare(fabric: Fabric, some: list[Question]) -> tuple[list[tuple[Question, Result]], int]:
    """Ask the questions. Return the results, and how many differ from the wire as a limit in the result says."""
    wrong, results, limited = [], [], 0
    for question in some:
        result, said, shown = fabric.ask(question)
        results.append((question, result))
        if said != shown and not any(UNBOUND not in limit for limit in result.get("limits", ())):
            wrong.append(
                f"{question}: the module says {sorted(said)} ({result.get('summary') or result['msg']}), "
                f"and the wire shows {sorted(shown)}"
            )
        limited += said != shown
    assert not wrong, "\n".join(wrong)
    return results, limited


def expectations(results: list[tuple[Question, Result]]) -> Iterator[tuple[dict[str, Any], Result]]:
    """The questions that reachability can ask, too, with the results of trace.

    The datapath has chosen the backends of load balancers.
    """
    for question, result in results:
        others = {
            name: value
            for name, value in question.items()
            if name not in ("from", "to", "destination_port", "protocol")
        }
        protocol = question.get("protocol", "icmp")
        if (
            result.get("failed")
            or protocol in ("arp", "dhcp", "rs")
            or not others.keys() <= {"source", "source_mac", "ip_version"}
        ):
            continue
        to = {"addresses" if is_address(question["to"]) else "ports": [question["to"]]}
        port = {"destination_ports": [question["destination_port"]]} if "destination_port" in question else {}
        yield (
            {
                "expect": "allow",
                "from": {"ports": [question["from"]]},
                "to": to,
                "protocol": protocol,
                **port,
                **others,
            },
            result,
        )


@pytest.mark.nightly
def test_some_questions(fabric: Fabric) -> None:
    results, _limited = compare(fabric, questions(fabric.site.release)[::8])
    assert len({result.get("verdict") for _question, result in results}) >= 4


@pytest.mark.nightly
def test_every_question(fabric: Fabric) -> None:
    results, limited = compare(fabric, questions(fabric.site.release))
    verdicts = Counter(result.get("verdict", "failed") for _question, result in results)
    assert verdicts.total() >= 200
    assert (
        min(verdicts[verdict] for verdict in ("delivered", "dropped", "rejected", "answered", "unresolved", "failed"))
        >= 2
    ), verdicts
    assert limited <= len(results) // 10
    asked = list(expectations(results))
    checks = run_module(
        "reachability", {**fabric.options, "expectations": [entry for entry, _result in asked]}, fails=UNMET
    )["checks"]
    wrong = []
    unfollowed = 0
    for (entry, result), check in zip(asked, checks, strict=True):
        ports = [output["port"] for output in result["delivered_to"]]
        if check["verdict"] == "unknown" and UNFOLLOWED in check["summary"]:
            unfollowed += 1
        elif (check["verdict"], check["delivered_to"]) != (result["verdict"], ports) and not result["load_balancing"]:
            wrong.append(f"{entry}: reachability says {check['summary']}, and trace says {result['summary']}")
    assert not wrong, "\n".join(wrong)
    assert len(checks) >= 100
    assert unfollowed <= len(checks) // 10
