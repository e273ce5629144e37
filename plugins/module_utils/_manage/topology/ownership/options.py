# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options that say whose document it is, and what happens to existing rows. Pure."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, Callable, NamedTuple, Optional

from ...._base.errors import InvalidValue
from ...._ovn.network.row_marks import subnet_marks
from ..document.nodes import BACKUP, Node, Problems
from ..document.wording import Wording
from .claims import Claims, claims_from
from .footprint import Footprint
from .journal import SiteId
from .managed_elsewhere import ColumnKey, places

TO_CONFIRM = "If this is intended, set only_own to false, or for a playbook add -e ovn_apply_only_own=false"


class Restored(NamedTuple):
    """What a backup says about itself.

    :param claims: those at its time. A backup has values of others, which it must not claim.
    :param borrowed: the uuids of the rows of others in which its change has set values.
    :param unset: the columns of these rows that had no value, by uuid.
    :param is_network: the module `network` has made its rows.
    :param site: where it was made. This, `repository`, `footprint` and `hashes` can be missing in the file.
    :param hashes: the keys of the owner's hash row at its time.
    """

    owner: str
    claims: Claims
    elsewhere: frozenset[ColumnKey]
    borrowed: frozenset[str]
    unset: Mapping[str, list[str]]
    is_network: bool
    site: Optional[SiteId]
    repository: Optional[str]
    footprint: Optional[Footprint]
    hashes: Mapping[str, str]


@dataclass(frozen=True)
class Ownership:
    """The owner of a document, and what happens to existing rows.

    :param owner: the name that marks the rows which the document creates; `None` marks none.
    :param prune: remove the owner's rows that the document no longer contains, at most `limit` of them.
    :param removes_all: the task asks for that, by `state: absent`, or by an empty document without a limit.
    :param prunes_later: the document is a batch, and a later transaction prunes.
    :param adopt: also mark existing rows.
    :param only: refuse to change the rows of other owners and programs, or to add rules to those of other owners.
    :param sets: the address sets and port groups in the matches of the document, with a path for each. They must not be
        pruned.
    :param owned: the number of rows to which a percentage in `limit` refers; by default, those that the owner has now.
    :param exact: reset what the document does not name in the owner's rows, except in the places of `elsewhere`.
    :param valueless: the path of a list that has no value in the document, by table.
    :param restored: set if the document is a backup.
    :param derived: a program has made the document, and replaces its rules whenever an address changes.
    :param among: the uuids of the only rows that `prune` may remove, if the document is a part of the owner's.
    :param checks_borders: compare the change with the rows, names and outside addresses of other owners.
    :param new_names: table and name of the rows that the owner must create itself, each with the remedy if another one
        has the name.
    :param repairs: the names of the shared rows that a program has made, without a value of the user.
    :param joint_references: references between the rows of the owner and of its peers. Each side removes those that
        its document lacks, whichever has set them.
    :param open_switches: the names of the peers' switches that may get such references.
    :param open_sets: the names of the peers' address sets in which the owner keeps its public addresses.
    :param refuses_unlisted_rows: the task does not say whether the owner's rows stay that the document omits.
    :param refuses_unlisted_entries: the same for the entries of `vips` and `records`.
    :param users_part: returns the options that the user has written in a row of the document. That is the row itself,
        unless a program has generated the row.
    :param wording: how messages name the rows and the task.
    """

    owner: Optional[str] = None
    prune: bool = False
    limit: Optional[str] = None
    removes_all: bool = False
    prunes_later: bool = False
    adopt: bool = False
    only: bool = False
    sets: Mapping[tuple[str, str], str] = field(default_factory=dict)
    owned: Optional[int] = None
    exact: bool = False
    elsewhere: frozenset[ColumnKey] = frozenset()
    valueless: Mapping[str, str] = field(default_factory=dict)
    restored: Optional[Restored] = None
    derived: bool = False
    among: Optional[frozenset[str]] = None
    checks_borders: bool = False
    new_names: Mapping[tuple[str, str], str] = field(default_factory=dict)
    repairs: frozenset[str] = frozenset()
    joint_references: Claims = frozenset()
    open_switches: frozenset[str] = frozenset()
    open_sets: frozenset[str] = frozenset()
    refuses_unlisted_rows: bool = False
    refuses_unlisted_entries: bool = False
    users_part: Callable[[Mapping[str, Any]], Mapping[str, Any]] = field(default=lambda row: row)
    wording: Wording = field(default_factory=Wording)

    @property
    def is_network(self) -> bool:
        """Whether a program has made the rows from a network, now or before their backup."""
        return self.derived or bool(self.restored and self.restored.is_network)

    def is_open_set(self, node: Node) -> bool:
        """Whether a row is an address set that a peer shares with the owner."""
        return node.kind.entity.table == "Address_Set" and node.label in self.open_sets


def ownership_of(
    options: Mapping[str, Any], document: Mapping[str, Any], problems: Problems, derived: bool = False
) -> Ownership:
    """Return the ownership from the options of a module.

    One that has no `prune_limit` only changes a copy, and needs none. `unstated` lists those of `exact` and `prune`
    that the user has omitted.

    :param problems: those of the document, after its rows were read.
    """
    _check_options(options)
    owner = options["owner"]
    exact = options["exact"]
    restored = _restored(document) if BACKUP in document else None
    if restored and owner not in (None, restored.owner):
        raise InvalidValue(
            f'the document is a backup of "{restored.owner}", not of "{owner}"',
            option="owner",
            remedy="correct owner, or choose another file",
        )
    stated = {options[option] for option in ("exact", "prune") if option not in options.get("unstated", ())}
    limit = _limit_text(options.get("prune_limit", "100%"))
    return Ownership(
        owner,
        prune=options["prune"] or exact,
        limit=limit,
        removes_all=not document and limit == "100%",
        adopt=options.get("adopt", False),
        only=options.get("only_own", False),
        sets=problems.matches.sets if problems.matches else {},
        exact=exact,
        elsewhere=places(options["managed_elsewhere"] or ()).union(restored.elsewhere if restored else ()),
        valueless=problems.valueless,
        restored=restored,
        derived=derived,
        checks_borders=True,
        refuses_unlisted_rows=not stated and not restored,
        refuses_unlisted_entries=all(stated) and not exact,
        wording=problems.wording,
    )


def _limit_text(limit: str | int | None) -> Optional[str]:
    """Return `prune_limit` as text; raise InvalidValue if it is not valid."""
    if limit is None:
        return None
    if not re.fullmatch(r"\d+%?", str(limit)):
        raise InvalidValue(
            f'"{limit}" is not valid',
            option="prune_limit",
            remedy="use a number of rows such as 20, or a percentage such as 5%",
        )
    return str(limit)


def _check_options(options: Mapping[str, Any]) -> None:
    if options["owner"] == "":
        raise InvalidValue("must not be empty", option="owner", remedy="omit it for a document without an owner")
    for option in ("exact", "prune"):
        if options["owner"] is None and options[option]:
            raise InvalidValue(f"needed for {option}, which applies to the rows of one owner", option="owner")
    if options["managed_elsewhere"] and not options["exact"]:
        raise InvalidValue(
            "has no effect without exact", option="managed_elsewhere", remedy="set exact: true, or remove it"
        )


def _restored(document: Mapping[str, Any]) -> Restored:
    backup = document[BACKUP]
    try:
        return Restored(
            owner=backup["owner"],
            claims=claims_from(backup["claims"]),
            elsewhere=frozenset(ColumnKey(*map(str, place)) for place in backup["managed_elsewhere"]),
            borrowed=frozenset(backup["borrowed"]),
            unset=dict(backup.get("unset", {})),
            is_network=_has_subnet_of_a_network(document),
            site=SiteId(**backup["site"]) if "site" in backup else None,
            repository=str(backup["repository"]) if backup.get("repository") else None,
            footprint=Footprint(**backup["footprint"]) if "footprint" in backup else None,
            hashes={str(key): str(value) for key, value in dict(backup.get("hashes", {})).items()},
        )
    except (KeyError, TypeError, ValueError):
        raise InvalidValue(
            "this key of a document is only for the files that the option backup writes",
            option=BACKUP,
            remedy="remove it",
        ) from None


def _has_subnet_of_a_network(document: Mapping[str, Any]) -> bool:
    switches = document.get("logical_switches") or ()
    return any(subnet_marks(switch.get("external_ids") or {}) for switch in switches)
