# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of the playbook test_failures."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from .answers import arranged, failure_lines, playbook_command


def failure_test_answer(result: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answer for a result of the module failure_test."""
    if "summary" not in result:
        return {"lines": ["Nothing was tested.", *failure_lines(result)], "failure": "The reason follows."}
    verdict, *details = result["summary"]
    ending = []
    if not all(service["answers"] for service in result["services"]):
        question = "-e ovn_explain_from=internet -e ovn_explain_to=ADDRESS -e ovn_explain_port=PORT"
        ending.append(f"To find why a service never answers: {playbook_command('explain')} {question}")
    if not result["problems"]:
        return {"lines": arranged(verdict, details, ending), "failure": ""}
    lines = arranged(f"The test has failed. {verdict}", [*details, *result["problems"]], ending)
    return {"lines": lines, "failure": "The reason follows."}
