# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The declared keys of maps are those of ovn-nb(5) in each release, with its ranges."""

from __future__ import annotations

import re
from functools import cache

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.declare import Column
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.forms import Number
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, suites
from ansible_collections.northbound.ovn.tests.support.project.declarations import entities

pytestmark = pytest.mark.also_on_sid

Place = tuple[str, str, str]  # table, column, key
COLUMNS = {
    (entity.table, column.name): column
    for entity in entities()
    for column in entity.columns
    if entity.database == "OVN_Northbound" and column.keys
}
_OWN_OPTIONS = {("ACL", "options", "apply-after-lb")}
# Keys that the page describes although no supported release reads them after this one.
_STALE = {"use_parallel_build": "22.03", "use_logical_dp_groups": "22.06"}
# Keys that ovn-northd or ovn-controller reads although the page does not describe them, or only in later releases.
UNDOCUMENTED = {
    "event": "ovn-northd has always read it; documented since 26.09",
    "install_ls_lb_from_router": "ovn-northd reads it",
    "ipsec_*": "ovn-controller passes all of them on; documented since 26.09",
    "ipsec_encapsulation": "ovn-controller reads it",
    "ipsec_forceencaps": "ovn-controller reads it",
    "lsp_learn_fdb": "replaced lsp_learn_mac in 26.03.2; documented since 26.09",
    "override-connected": "ovn-northd reads it since 26.09",
    "vif-plug:*": "the page describes such keys only in the text of vif-plug-type",
}
# Ranges that differ from those of the page.
RANGES = {
    "T1": "the protocol and ovn-controller have no minimum of 68 seconds",
    "T2": "the protocol and ovn-controller have no minimum of 68 seconds",
    "arp_cache_timeout": "a number of 32 bits in the protocol and in ovn-controller",
    "tcp_keepalive_interval": "a number of 32 bits in the protocol and in ovn-controller",
    "mac_binding_age_threshold": "one number in 23.03; networks with a number each since 24.03",
}


@cache
def _documented(release: str) -> dict[Place, str]:
    """Return the keys of the manual page, with the description of their type."""
    table, found = "", {}
    for line in (CACHE / "schemas" / suites()[release] / "ovn-nb.5").read_text().replace("\\-", "-").splitlines():
        section = re.fullmatch(r'\.SH "(\w+) TABLE"', line)
        table = section[1] if section else table
        entry = re.match(r'\.IP "\\fB(\w+) : ([^\\]+)\\fR: (.*)"$', line)
        if entry and (table, entry[1]) in COLUMNS:
            found[table, entry[1], entry[2]] = entry[3]
    return found


def _numbers(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def _reads(column: Column, key: str, release: str) -> bool:
    declared = column.keys[key]
    return _numbers(declared.since) <= _numbers(release) and (
        not declared.until or _numbers(release) <= _numbers(declared.until)
    )


@pytest.mark.parametrize("release", suites())
def test_documented_keys_are_declared(release: str) -> None:
    documented = _documented(release)
    assert len(documented) >= 150
    missing = []
    for table, name, key in documented:
        column = COLUMNS[table, name]
        if (
            key not in {*column.daemon_keys, *_STALE}
            and (table, name, key) not in _OWN_OPTIONS
            and not (key in column.keys and _reads(column, key, release))
        ):
            missing.append(f"{table}.{name}:{key}")
    assert not missing


@pytest.mark.needs_sid
def test_declared_keys_are_documented() -> None:
    newest = list(suites())[-1]
    known = {key for release in suites() for _table, _name, key in _documented(release)}
    expected = {key for column in COLUMNS.values() for key in column.keys if _reads(column, key, newest)}
    unread = {key for column in COLUMNS.values() for key in column.keys} - expected  # they belong to other releases
    described = {
        key
        for key, why in UNDOCUMENTED.items()
        for since in re.findall(r"documented since (\S+)", why)
        if since <= newest
    }
    assert expected - known == set(UNDOCUMENTED) - unread - described


@pytest.mark.parametrize("release", suites())
def test_ranges(release: str) -> None:
    different = {}
    for (table, name, key), type_ in _documented(release).items():
        check = COLUMNS[table, name].keys[key].check if key in COLUMNS[table, name].keys else None
        check = getattr(check, "write", check)
        bounds = re.search(r"in range ([\d,]+) to ([\d,]+)", type_)
        if bounds and not (
            isinstance(check, Number)
            and (check.least, check.most) == tuple(int(bound.replace(",", "")) for bound in bounds.groups())
        ):
            different[key] = (type_, check)
    assert {key: type_ for key, type_ in different.items() if key not in RANGES} == {}
