# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply a document or a network definition to a sandbox's Northbound.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from typing import Any, NamedTuple, Optional

from .._base.errors import InvalidValue, TaskError
from .._base.ovsdb.client import Client
from .._manage.network.allocation.chassis import ChassisNetworks
from .._manage.network.apply import Guards, apply_network
from .._manage.network.definition.from_file import network_in
from .._manage.network.definition.model import DesiredNetwork
from .._manage.network.definition.parse import is_network
from .._manage.topology.apply import apply_topology
from .._manage.topology.document.nodes import Problems, nodes
from .._manage.topology.ownership.options import ownership_of
from .._ovn.match.task import Matches

EARLIER_SPEC: dict[str, Any] = {
    "with_earlier": {
        "type": "list",
        "elements": "dict",
        "options": {"owner": {"type": "str"}, "document": {"type": "dict", "required": True}},
    }
}
ReadChassis = Callable[[DesiredNetwork], Optional[list[ChassisNetworks]]]


def without_site(dummy: DesiredNetwork) -> Optional[list[ChassisNetworks]]:
    """Return no chassis, so a network keeps its gateways or invents some."""
    return None


class SandboxChange:
    """A document of either form. It is checked at once, before any daemon starts.

    :param option: the option that has it.
    :param options: those of `OWNER_SPEC`. A network definition is always applied as the `network` module does it.
    """

    def __init__(
        self, option: str, document: Any, options: Mapping[str, Any], matches: Optional[Matches] = None
    ) -> None:
        self._option = option
        self._network = None
        if is_network(document):
            with self._named():
                self._network = network_in(document)
            self._elsewhere = document.get("managed_elsewhere") or options["managed_elsewhere"] or ()
            if options["owner"] not in (None, self._network.name):
                raise InvalidValue(
                    f'the network in {option} is its own owner, "{self._network.name}"',
                    option="owner",
                    remedy="remove owner",
                )
        else:
            problems = Problems(matches)
            self._rows = nodes(document, problems)
            problems.raise_if_any()
            self._ownership = ownership_of(options, document, problems)

    @property
    def network(self) -> Optional[str]:
        """The name of the network, if it is a network definition."""
        return self._network.name if self._network else None

    def apply(self, client: Client, chassis: ReadChassis) -> bool:
        """Write the rows, and return whether any has changed.

        :param chassis: returns those of the site, from which a network definition takes its gateways and its MTU;
            `None` if there is no site.
        """
        if self._network:
            of_site = chassis(self._network)
            with self._named():
                guards = Guards(limit="100%", elsewhere=self._elsewhere)
                return bool(apply_network(client, self._network, of_site, guards).outcome.changes)
        return bool(apply_topology(client, self._rows, self._ownership).changes)

    @contextmanager
    def _named(self) -> Iterator[None]:
        try:
            yield
        except TaskError as e:
            e.add_context(self._option)
            raise


class PlannedChange(NamedTuple):
    """The operations that a run will write to the site. The `apply` playbook passes them in place of a document."""

    operations: list[dict[str, Any]]
    network: Optional[str] = None

    def apply(self, client: Client, _chassis: ReadChassis) -> None:
        """Write the rows."""
        client.transact(self.operations)


def changes(params: Mapping[str, Any]) -> list[SandboxChange | PlannedChange]:
    """Return the documents of `with_earlier`, and then that of `with`. One can need the rows of another."""
    if isinstance(params["with"], PlannedChange):
        return [params["with"]]
    return [*earlier_changes(params), SandboxChange("with", params["with"], params)]


def earlier_changes(params: Mapping[str, Any]) -> list[SandboxChange]:
    """Return the documents of `with_earlier`, if the module has this option."""
    earlier = []
    for number, entry in enumerate(params.get("with_earlier") or ()):
        if entry["owner"] is None and not is_network(entry["document"]):
            raise InvalidValue("missing; only a network definition needs none", option=f"with_earlier[{number}].owner")
        earlier.append(SandboxChange(f"with_earlier[{number}]", entry["document"], {**params, "owner": entry["owner"]}))
    return earlier
