# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the networks of a guide, and ask what passes in them."""

from __future__ import annotations

import re
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.network_databases import Networks
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module

INTERNET = {"internet": True}


def tasks_of(page: str) -> list[dict[str, Any]]:
    """Return the tasks in the YAML blocks of a page."""
    tasks = []
    for text in re.findall(r"^```yaml\n(.*?)^```", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL):
        block = yaml.safe_load(text)
        if isinstance(block, list):  # the others have variables
            tasks += block
    return tasks


def networks_of(page: str) -> dict[str, dict[str, Any]]:
    """Return the options of a page's networks by name."""
    networks = [task["northbound.ovn.network"] for task in tasks_of(page) if "northbound.ovn.network" in task]
    return {options["name"]: options for options in networks}


def rule(expect: str, sender: Any, receiver: Any, port: int | None = None, **more: Any) -> dict[str, Any]:
    """Return an expectation. An end is the name of a workload, or as `reachability` takes it."""
    ends = {
        key: {"workloads": [end]} if isinstance(end, str) else end for key, end in (("from", sender), ("to", receiver))
    }
    return {"expect": expect, **ends, **({"protocol": "tcp", "destination_ports": [port]} if port else {}), **more}


def check(site: Networks, *expectations: dict[str, Any], answer_by: str = "packets", fails: str = "") -> dict[str, Any]:
    """Test expectations, and return the result."""
    options = {"remotes": site.sb.remotes, "nb_remotes": site.nb.remotes, "answer_by": answer_by}
    return run_module("reachability", {**options, "expectations": expectations}, fails=fails)
