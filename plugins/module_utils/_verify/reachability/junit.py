# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the results of reachability checks as a JUnit report for CI systems."""

from __future__ import annotations

from typing import Any
from xml.etree import ElementTree

from ..._base.text import printable

Row = dict[str, Any]


def junit(checks: list[Row]) -> bytes:
    """Return a report with one test suite for each expectation and one test case for each packet."""
    failures = [check for check in checks if not check["passed"]]
    root = ElementTree.Element(
        "testsuites", name="reachability", tests=str(len(checks)), failures=str(len(failures)), errors="0"
    )
    for number in dict.fromkeys(check["expectation"] for check in checks):
        _add_suite(root, [check for check in checks if check["expectation"] == number])
    return printable(ElementTree.tostring(root, encoding="utf-8", xml_declaration=True).decode()).encode()


def _add_suite(root: ElementTree.Element, checks: list[Row]) -> None:
    failed = sum(not check["passed"] for check in checks)
    suite = ElementTree.SubElement(
        root, "testsuite", name=checks[0]["name"], tests=str(len(checks)), failures=str(failed), errors="0", skipped="0"
    )
    for check in checks:
        _add_case(suite, check)


def _add_case(suite: ElementTree.Element, check: Row) -> None:
    case = ElementTree.SubElement(
        suite, "testcase", classname=check["name"], name=f"{check['expect']} {check['title']}"
    )
    if not check["passed"]:
        rows = [f"{row['table']} {row['name']} {row['uuid']}" for row in check["rows"]]
        failure = ElementTree.SubElement(case, "failure", type=check["verdict"], message=check["summary"])
        failure.text = "\n".join([check["summary"], *rows])
    how = f"answered by {check['answered_by']}"
    if check["simulated_because"]:
        how += f", because {check['simulated_because']}"
    ElementTree.SubElement(case, "system-out").text = f"{check['summary']}\n{how}"
