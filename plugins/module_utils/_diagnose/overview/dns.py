# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The DNS records of networks, for a server outside the overlay."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple, Optional

from ..._base.addresses import ips_of, split_endpoint
from ..._manage.address_conflicts.rows import BALANCER
from ..._ovn.network.row_marks import balancer_marks, owner_of
from .scope import OverviewScope

Result = dict[str, Any]
_NAME = re.compile(r"[\w-]+(\.[\w-]+)+", re.ASCII)  # users write the records into configuration files
_MAPPED = "::ffff:"  # a network gives a name without IPv6 such an address, since OVN cannot answer "no record"


class _Record(NamedTuple):
    name: str
    type: str
    data: str


class _Exposure(NamedTuple):
    """The address at which clients outside reach a workload or load balancer that has these names."""

    names: list[str]
    address: str

    def is_for(self, record: _Record) -> bool:
        """An isolated subnet can have the addresses of another one, so the name must match as well."""
        return any(f"{record.name}.".startswith(f"{name.lower()}.") for name in self.names)


def dns_views(scope: OverviewScope, workloads: list[Result], balancers: list[Result]) -> dict[str, list[Result]]:
    """Return the result `dns`, from the results `workloads` and `load_balancers`."""
    exposures = _exposures(scope, workloads, balancers)
    internal = set()
    public = set()
    for owner, record in _records(scope):
        internal.add(record)
        exposure = exposures.get((owner, record.data))
        if exposure and exposure.is_for(record):
            public.add(record._replace(data=exposure.address))
    return {"internal": _results(internal), "public": _results(public)}


def _results(records: Iterable[_Record]) -> list[Result]:
    return [record._asdict() for record in sorted(records)]


def _records(scope: OverviewScope) -> Iterator[tuple[Optional[str], _Record]]:
    """Yield the records with a domain, and their owner. A switch also has the rows of its network's peers."""
    rows = scope.site.tables["DNS"]
    own = set()
    for switch in scope.switches:
        for uuid in switch.row["dns_records"]:
            if uuid in rows and owner_of(rows[uuid]) in (None, owner_of(switch.row)):
                own.add(uuid)
    for row in map(rows.__getitem__, own):
        for name, answer in row["records"].items():
            if not _NAME.fullmatch(name):
                continue
            if not name.endswith(".arpa"):
                for address in ips_of(word for word in answer.split() if not word.startswith(_MAPPED)):
                    yield owner_of(row), _Record(name, "AAAA" if ":" in address else "A", address)
            elif _NAME.fullmatch(answer):
                yield owner_of(row), _Record(name, "PTR", f"{answer}.")


def _exposures(
    scope: OverviewScope, workloads: list[Result], balancers: list[Result]
) -> dict[tuple[Optional[str], str], _Exposure]:
    """Return them by owner and internal address. A floating IP has precedence over a forwarded port."""
    exposures = {}
    for row in scope.site.tables[BALANCER].values():
        marks = balancer_marks(row["external_ids"])
        if marks and not marks.is_forward and not marks.subnet:
            for address, _port in map(split_endpoint, row["vips"]):
                exposures[owner_of(row), address] = _Exposure([marks.name, *marks.names], address)

    forwarded: dict[Optional[str], list[str]] = {}  # by the name of the workload
    for balancer in balancers:
        if balancer["forward"] and balancer["backends"]:
            forwarded.setdefault(balancer["backends"][0]["workload"], []).append(split_endpoint(balancer["vip"])[0])
    for workload in workloads:
        name = workload["name"].partition(" (")[0]  # without the owner that tells equal names apart
        for outside in [*forwarded.get(workload["name"], ()), *workload["floating_ips"]]:
            for address in workload["addresses"]:
                if (":" in address) == (":" in outside):
                    exposures[workload["owner"], address] = _Exposure([name, *workload["names"]], outside)
    return exposures
