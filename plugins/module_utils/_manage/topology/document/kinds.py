# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The structure of documents: root tables, and below each row the rows that its columns hold.

It is derived from the declarations, so documents have the options of the modules. Where a module lists the rows that
refer to its own (the switches of a load balancer), the document can also have the referring column, as in the database.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import Optional

from ...._ovn.tables import syntax
from ...._ovn.tables.acl import ACL
from ...._ovn.tables.address_set import ADDRESS_SET
from ...._ovn.tables.bfd import BFD
from ...._ovn.tables.chassis_template_var import CHASSIS_TEMPLATE_VAR
from ...._ovn.tables.copp import COPP
from ...._ovn.tables.declare import Attachment, Child, Column, Entity, Parent, Ref
from ...._ovn.tables.dhcp_options import DHCP_OPTIONS
from ...._ovn.tables.dhcp_relay import DHCP_RELAY
from ...._ovn.tables.dns import DNS
from ...._ovn.tables.forwarding_group import FORWARDING_GROUP
from ...._ovn.tables.ha_chassis_group import HA_CHASSIS_GROUP
from ...._ovn.tables.load_balancer import LOAD_BALANCER
from ...._ovn.tables.load_balancer_group import LOAD_BALANCER_GROUP
from ...._ovn.tables.logical_router import LOGICAL_ROUTER
from ...._ovn.tables.logical_router_policy import LOGICAL_ROUTER_POLICY
from ...._ovn.tables.logical_router_port import LOGICAL_ROUTER_PORT
from ...._ovn.tables.logical_router_static_route import LOGICAL_ROUTER_STATIC_ROUTE
from ...._ovn.tables.logical_switch import LOGICAL_SWITCH
from ...._ovn.tables.logical_switch_port import LOGICAL_SWITCH_PORT
from ...._ovn.tables.meter import METER
from ...._ovn.tables.mirror import MIRROR
from ...._ovn.tables.named import NAMED
from ...._ovn.tables.nat import NAT
from ...._ovn.tables.nb_global import NB_GLOBAL
from ...._ovn.tables.network_function import NETWORK_FUNCTION
from ...._ovn.tables.network_function_group import NETWORK_FUNCTION_GROUP
from ...._ovn.tables.port_group import PORT_GROUP
from ...._ovn.tables.qos import QOS
from ...._ovn.tables.sample_collector import SAMPLE_COLLECTOR
from ...._ovn.tables.sampling_app import SAMPLING_APP
from ...._ovn.tables.static_mac_binding import STATIC_MAC_BINDING
from .plain_values import Test, test_of

# Referenced tables come first, so that a document can be written in batches.
_ROOTS = (
    NB_GLOBAL,
    METER,
    COPP,
    ADDRESS_SET,
    DHCP_OPTIONS,
    DHCP_RELAY,
    DNS,
    SAMPLE_COLLECTOR,
    SAMPLING_APP,
    CHASSIS_TEMPLATE_VAR,
    HA_CHASSIS_GROUP,
    MIRROR,
    BFD,
    LOAD_BALANCER,
    LOAD_BALANCER_GROUP,
    LOGICAL_SWITCH,
    LOGICAL_ROUTER,
    STATIC_MAC_BINDING,
    NETWORK_FUNCTION,
    NETWORK_FUNCTION_GROUP,
    PORT_GROUP,
)
_BRANCHES = (
    LOGICAL_SWITCH_PORT,
    LOGICAL_ROUTER_PORT,
    LOGICAL_ROUTER_STATIC_ROUTE,
    LOGICAL_ROUTER_POLICY,
    NAT,
    ACL,
    QOS,
    FORWARDING_GROUP,
)
UUID = "uuid"  # identifies a row whose name is missing or not unique
# ovn-northd writes it; documents have it so that a port gets the same addresses again
DYNAMIC_ADDRESSES = "dynamic_addresses"
_ALREADY_MANY = {"NB_Global": "nb_global", "DHCP_Options": "dhcp_options", "DNS": "dns", "BFD": "bfd"}


@dataclass(frozen=True, eq=False)
class Branch:
    """A column of a row that holds other rows.

    :param option: its name in the document: the column, or the module's option.
    :param column: the parent's column.
    :param child: the declaration of inline rows, whose list is complete.
    :param parent: the declaration of rows with a module of their own; the database may contain more of them than the
        document.
    """

    option: str
    column: str
    kind: Kind
    child: Optional[Child] = None
    parent: Optional[Parent] = None

    @property
    def is_single(self) -> bool:
        """Whether the document has one row here, and not a list."""
        return self.child is not None and self.child.single


@dataclass(frozen=True, eq=False)
class Kind:
    """The options and branches of the rows of one table.

    :param attachments: the options that list the rows which refer to a row.
    :param inline: the rows are part of the row that contains them, as in modules.
    :param plain: the tests for values that are stored as they are, by option.
    """

    entity: Entity
    options: Mapping[str, Column] = field(repr=False)
    branches: Mapping[str, Branch] = field(repr=False)
    attachments: Mapping[str, Attachment] = field(repr=False)
    inline: bool = False

    has_owner: bool = field(init=False)  # whether the rows can be marked
    plain: Mapping[str, Test] = field(init=False, repr=False)
    references: tuple[tuple[str, Column], ...] = field(init=False, repr=False)

    def __post_init__(self) -> None:
        has_external_ids = any(column.name == "external_ids" and not column.key for column in self.entity.columns)
        plain = {option: test for option, column in self.options.items() if (test := test_of(self.entity, column))}
        references = tuple((option, column) for option, column in self.options.items() if column.ref)
        object.__setattr__(self, "has_owner", has_external_ids and not self.inline)
        object.__setattr__(self, "plain", plain)
        object.__setattr__(self, "references", references)


def _referring(table: str) -> tuple[Column, ...]:
    """Return the columns of `table` that the modules of other tables manage."""
    columns = {}
    for entity in _ROOTS:
        for attachment in entity.attachments:
            if attachment.table == table:
                ref = NAMED.get(entity.table, Ref(entity.table))
                columns[attachment.column] = Column(attachment.column, "list", ref=ref)
    return tuple(columns.values())


def _kind(entity: Entity, inline: bool = False) -> Kind:
    columns = [*entity.columns, *_referring(entity.table)]
    if entity is LOGICAL_SWITCH_PORT:
        columns.append(Column(DYNAMIC_ADDRESSES, check=syntax.port_addresses))
    branches = {}
    for child in entity.children:
        branches[child.option] = Branch(child.option, child.column, _kind(child.entity, inline=True), child=child)
    for below in _BRANCHES:
        for parent in below.parents:
            if parent.table == entity.table:
                branches[parent.column] = Branch(parent.column, parent.column, _kind(below), parent=parent)
    return Kind(
        entity=replace(entity, columns=tuple(columns), attachments=()),
        options={column.option: column for column in columns},
        branches=branches,
        attachments={attachment.option: attachment for attachment in entity.attachments},
        inline=inline,
    )


def plural(table: str) -> str:
    """Return the name of a root table in documents."""
    return _ALREADY_MANY.get(table, table.lower() + ("es" if table.endswith("h") else "s"))


ROOTS: Mapping[str, Kind] = {plural(entity.table): _kind(entity) for entity in _ROOTS}


def _with_branches(kinds: Iterable[Kind]) -> Iterator[Kind]:
    for kind in kinds:
        yield kind
        yield from _with_branches(branch.kind for branch in kind.branches.values())


def _attached_columns() -> dict[tuple[str, str], tuple[Kind, Attachment]]:
    columns = {}
    for kind in ROOTS.values():
        for attachment in kind.attachments.values():
            columns[attachment.table, attachment.column] = (kind, attachment)
    return columns


BY_TABLE: Mapping[str, Kind] = {kind.entity.table: kind for kind in _with_branches(ROOTS.values())}
# The columns into which the documents of other owners can put references to their own rows, by table and column.
ATTACHED: Mapping[tuple[str, str], tuple[Kind, Attachment]] = _attached_columns()
