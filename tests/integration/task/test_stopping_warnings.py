# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A warning with the level `stop` has the same effect in each way of writing rows."""

from __future__ import annotations

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.repository_runs import RepositoryRuns
from ansible_collections.northbound.ovn.tests.support.runner import printed_warnings, run_module, warning_codes

CODE = "nat_translates_all_ports"
RULE = {"type": "dnat", "external_ip": "192.0.2.10", "logical_ip": "10.1.0.11"}
HARM = {"external_port_range": "443"}


def document(**options):
    return {"logical_routers": [{"name": "Anna's edge", "nat": [{**RULE, **options}]}]}


def suggested_entries(message):
    return yaml.safe_load(message.rpartition("accept_warnings: ")[2].splitlines()[0])


@pytest.fixture(params=["nat", "topology", "batch"])
def task(request, nb):
    """Return a function that runs the task for the NAT rule."""
    run_module("logical_router", {"remotes": nb.remotes, "name": "Anna's edge"})

    def run(options, accepted=(), **outcome):
        common = {"remotes": nb.remotes, "accept_warnings": accepted}
        if request.param == "nat":
            return run_module("nat", {**common, "router": "Anna's edge", **RULE, **options}, warnings=True, **outcome)
        batch = 1 if request.param == "batch" else None
        arguments = {**common, "document": document(**options), "batch": batch}
        return run_module("topology", arguments, warnings=True, **outcome)

    return run


@pytest.mark.parametrize("check", [False, True])
def test_stops_before_writing(nb, task, check):
    result = task(HARM, fails="stopped", check=check)
    assert warning_codes(result) == [CODE]
    assert nb.rows("NAT") == []


def test_stops_an_edit(nb, task):
    task({})
    task(HARM, fails="stopped")
    assert nb.row("NAT")["external_port_range"] == ""


def test_the_printed_entry_accepts_it(nb, task):
    entries = suggested_entries(task(HARM, fails="stopped")["msg"])
    assert [entry["code"] for entry in entries] == [CODE]
    task(HARM, [{"code": CODE, "object": "another"}], fails="stopped")
    assert printed_warnings(task(HARM, entries)) == [f"1 accepted warning: {CODE}"]
    assert nb.row("NAT")["external_port_range"] == "443"


def test_an_existing_problem_only_informs(task):
    task(HARM, [CODE])
    assert warning_codes(task(HARM)) == [CODE]
    assert task({**HARM, "external_ids": {"ticket": "7"}})["changed"]


def test_apply_stops_but_drift_and_undo_do_not(nb, sb, tmp_path):
    runs = RepositoryRuns(nb, sb, tmp_path)
    runs.documents["shop"] = document(**HARM)
    answer = runs.apply(fails=CODE)
    assert nb.rows("NAT") == []
    assert "Nothing was written" not in "".join(runs.drift(fails=None).lines)

    runs.options["accepted"] = suggested_entries("\n".join(answer.lines))
    runs.apply()
    runs.options["accepted"] = []
    runs.documents["shop"] = document(external_port_range="")
    runs.apply()
    runs.undo("shop")
    assert nb.row("NAT")["external_port_range"] == "443"
