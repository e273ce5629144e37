# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert a topology document to desired rows. This finds all errors in the document at once, without a server."""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Iterator, Sequence
from typing import Any, Callable, Optional

from ..._base.errors import InvalidValue
from ..._base.ovsdb.schema import is_uuid
from ..._ovn.match.task import Matches, matches_in
from ..._ovn.tables.columns import OWNER_KEY
from ..._ovn.tables.declare import Child, Column
from ..._ovn.tables.named import NAMED
from ..rows.current import StoredRow
from ..rows.desired import Desired, put_option
from ..rows.result import identity_label
from ..rows.typed import kind_of, typed
from .kinds import ROOTS, Branch, Kind, plural
from .noncanonical import SuspectValue, check_match, validate

UUID = "uuid"  # identifies a row whose name is missing or not unique
BACKUP = "backup"  # the key of a backup that is not a table, and says whose it is
_NAMES = Column("names", "list")
TWICE = "{} is listed twice, first as {}"
SHOWN = 50  # maximum number of errors in a message
_LISTED = 1000  # maximum number of errors in the details
_LONGEST = 1000  # maximum number of characters of an error
MOST_ROWS = 500_000
_NOTHING: dict[Any, Any] = {}  # shared by all rows without branches, inline rows or attachments


class Node:
    """A row of the document.

    :param path: its path, such as `logical_switches[3].ports[17]`.
    :param branches: the rows below it, for the branches that the document contains.
    :param parent: the row above it, and the branch of that row.
    :param row: the existing row in the database, once found.
    :param settled: the existing row needs neither a change nor a warning.
    :param suspects: invalid values, which only an existing row can have.
    :param written: the row as the document has it, without references that other rows list; `None` if only those refer
        to it.
    :param duplicate_of: an earlier inline row of the same parent with the same identity.
    :param own: the row belongs to the owner of the document, or will after the change.
    :param exact: `desired` and `branches` also have what resets the existing row.
    """

    __slots__ = (
        "_branches",
        "branches",
        "desired",
        "duplicate_of",
        "exact",
        "kind",
        "own",
        "parent",
        "path",
        "row",
        "settled",
        "suspects",
        "written",
    )

    def __init__(
        self,
        kind: Kind,
        desired: Desired,
        path: str,
        branches: dict[Branch, list[Node]],
        suspects: Sequence[SuspectValue] = (),
    ) -> None:
        self.kind = kind
        self.suspects = suspects
        self.desired = desired
        self.written: Optional[Desired] = desired
        self.path = path
        self.branches = self._branches = branches
        self.parent: Optional[tuple[Node, Branch]] = None
        self.row: Optional[StoredRow] = None
        self.settled = self.own = self.exact = False
        self.duplicate_of: Optional[Node] = None
        for branch, nodes in branches.items():
            place = self, branch
            for node in nodes:
                node.parent = place

    def reset(self) -> None:
        """Forget what an earlier plan has found or added, also in the rows below."""
        self.desired, self.branches, self.row = self.written or self.desired, self._branches, None
        self.settled = self.own = self.exact = False
        for nodes in self.branches.values():
            for node in nodes:
                node.reset()

    @property
    def names(self) -> list[str]:
        """The names that references can use: its name, if it has one, and its uuid, if the document contains it."""
        ref, desired = NAMED.get(self.kind.entity.table), self.desired
        if ref is None:
            name = desired.columns.get("name")
        elif ":" in ref.key:
            column, _sep, key = ref.key.partition(":")
            name = desired.columns.get(column, {}).get(key)
        else:
            name = " ".join(
                [str(desired.identity.get(column, desired.columns.get(column, ""))) for column in ref.columns()]
            )
        return [name for name in (name, desired.uuid) if name]

    @property
    def child(self) -> Optional[Child]:
        """The declaration of an inline row; `None` for other rows."""
        return self.parent[1].child if self.parent else None

    @property
    def label(self) -> str:
        """The name of the row in a diff."""
        return self.desired.uuid or identity_label(self.kind.entity, self.desired.identity) or self.kind.entity.table

    @property
    def where(self) -> tuple[str, ...]:
        """The path of the row in a diff: table and row, branch and row, and so on.

        A row that can only exist once has no label.
        """
        above = (*self.parent[0].where, self.parent[1].option) if self.parent else (plural(self.kind.entity.table),)
        alone = self.child.single if self.child else self.kind.entity.singleton
        return above if alone else (*above, self.label)

    def walk(self) -> Iterator[Node]:
        """Return the row and all rows below it."""
        yield self
        for nodes in self.branches.values():
            for node in nodes:
                if node.branches:
                    yield from node.walk()
                else:  # avoids a generator for most rows
                    yield node


Kinds = dict[Kind, "list[Node]"]


class Problems:
    """The errors in a document.

    :param matches: collects and checks the match expressions; without it, they are not checked.
    """

    def __init__(self, matches: Optional[Matches] = None) -> None:
        self.matches = matches
        self.found: list[str] = []  # the first errors
        self.count = 0
        self.rows = 0  # of the document
        self.existing: list[str] = []  # warnings about rows that the database already contains in this form
        self.valueless: dict[str, str] = {}  # the path of a list of rows that has no value, by table
        self.is_unchanged: Callable[[Node], bool] = lambda _node: False

    def add(self, path: str, message: str) -> None:
        """Add an error for the option or row at `path`."""
        self.count += 1
        if self.count <= _LISTED:
            text = f"{path}: {message}" if path else message
            self.found.append(
                text if len(text) <= _LONGEST else f"{text[: _LONGEST // 2]} ... {text[-_LONGEST // 2 :]}"
            )

    def add_unknown(self, path: str, name: str, known: Iterable[str], what: str) -> None:
        """Add an error for a name that is not one of the known ones.

        Only the errors that are shown suggest another one.
        """
        near = difflib.get_close_matches(name, list(known), 1) if self.count < _LISTED else []
        self.add(
            path,
            f"{what}; did you mean {near[0]}?" if near else f"{what}; it must be one of {', '.join(sorted(known))}",
        )

    def count_rows(self, number: int) -> None:
        """Count the rows of the document, and stop if there are too many."""
        self.rows += number
        if self.rows > MOST_ROWS:
            raise InvalidValue(
                f"the document has more than {MOST_ROWS:,} rows; divide it into several documents, "
                "each with its own owner"
            )

    def refuse(self, node: Node, message: str, *others: Node) -> None:
        """Add an error for a row, or a warning if the document does not change it.

        :param others: the rows with which it conflicts.
        """
        if all(map(self.is_unchanged, (node, *others))):
            self.existing.append(f"{node.path}: {message}; the existing row already has this problem")
        else:
            self.add(node.path, message)

    def raise_if_any(self) -> None:
        """Raise an InvalidValue with all errors, if there are any."""
        if not self.found:
            return
        more = self.count - SHOWN
        lines = [*self.found[:SHOWN], *([f"and {more:,} more"] if more > 0 else [])]
        count = "1 error" if self.count == 1 else f"{self.count:,} errors"
        raise InvalidValue(f"{count} in the document: {'; '.join(lines)}", details="\n".join(self.found))


def names_owners(document: Any) -> bool:
    """Return whether a document has the marks of owners, like an export of the whole network."""
    return OWNER_KEY in str(document)


def nodes(document: Any, problems: Problems) -> list[Node]:
    """Return the rows of the root tables in the document, with all rows below them, in the order of `ROOTS`."""
    if not isinstance(document, dict):
        problems.add("document", f"must be a dictionary of tables, not {kind_of(document)}")
        return []
    for name in document:
        if name not in ROOTS and name != BACKUP:
            problems.add_unknown(str(name), str(name), ROOTS, "not a table of the Northbound")
    found: list[Node] = []
    for name, kind in ROOTS.items():
        given = document.get(name)
        if given is None:
            problems.valueless.update({kind.entity.table: name} if name in document else {})
        elif kind.entity.singleton:
            found += _nodes(kind, [given], name, problems, numbered=False, by_uuid=False)
        elif isinstance(given, list):
            found += _nodes(kind, given, name, problems)
        else:
            problems.add(name, f"must be a list of rows, not {kind_of(given)}")
    return found


def by_kind(roots: Iterable[Node]) -> Kinds:
    """Group the rows and all rows below them by kind."""
    kinds: Kinds = {}
    for root in roots:
        for node in root.walk():
            kinds.setdefault(node.kind, []).append(node)
    return kinds


def _nodes(
    kind: Kind, items: list[Any], path: str, problems: Problems, numbered: bool = True, by_uuid: bool = True
) -> list[Node]:
    """Return the rows of one list.

    :param numbered: the document contains a list, not a single row.
    :param by_uuid: `uuid` can identify the rows.
    """
    found: list[Node] = []
    problems.count_rows(len(items))
    seen: dict[tuple[Any, ...], Node] = {}
    for index, given in enumerate(items):
        where = f"{path}[{index}]" if numbered else path
        node = _node(kind, given, where, problems, by_uuid)
        if node is None:
            continue
        desired = node.desired
        first = (
            seen.setdefault((desired.uuid, *desired.identity.items()), node)
            if desired.uuid or desired.identity
            else node
        )
        if first is not node and by_uuid:
            problems.add(where, TWICE.format(node.label, first.path))
        elif first is not node:
            node.duplicate_of = first
        found.append(node)
    return found


def _node(kind: Kind, given: Any, path: str, problems: Problems, by_uuid: bool) -> Optional[Node]:
    if not isinstance(given, dict):
        problems.add(path, f"must be a dictionary, not {kind_of(given)}")
        return None
    before = problems.count
    if _is_plain(kind, given):
        # rows that several others share get the columns of all descriptions
        columns = {**given} if kind.inline else given
        node = Node(
            kind, Desired(kind.entity, columns=columns, children=_NOTHING, attachments=_NOTHING), path, _NOTHING
        )
        _identify(node, given, given, problems)
    else:
        node = _converted(kind, given, path, problems, by_uuid)
    return node if problems.count == before else None


def _is_plain(kind: Kind, given: dict[Any, Any]) -> bool:
    """Whether a database contains all options as they are."""
    tests = kind.plain
    try:
        for option, value in given.items():
            test = tests.get(option)
            if test is None or not test(value):
                return False
    except ValueError:
        return False
    return True


def _converted(kind: Kind, given: dict[Any, Any], path: str, problems: Problems, by_uuid: bool) -> Node:
    """Convert and check the options of a row one by one, with the rows below it."""
    entity = kind.entity
    columns: dict[str, Any] = {}
    values: dict[str, Any] = {}
    cleared: set[str] = set()
    attachments: dict[str, list[str]] = {}
    branches: dict[Branch, list[Node]] = {}
    suspects: list[SuspectValue] = []
    for option, value in given.items():
        if value is None and option in kind.branches:
            problems.valueless[kind.branches[option].kind.entity.table] = f"{path}.{option}"
        if value is None or (option == UUID and by_uuid):
            continue
        column = kind.options.get(option)
        if column is None:
            branch = kind.branches.get(option)
            if option in kind.attachments:
                try:
                    attachments[option] = sorted(set(typed(_NAMES, value)))
                except InvalidValue as e:
                    problems.add(f"{path}.{option}", e.message)
            elif branch is None:
                problems.add_unknown(
                    f"{path}.{option}",
                    str(option),
                    [*kind.options, *kind.branches, *kind.attachments],
                    f"not a column of {entity.table}",
                )
            else:
                branches[branch] = _below(branch, value, f"{path}.{option}", problems)
            continue
        try:
            value = values[option] = (
                value if _is_plain(kind, {option: value}) else validate(entity, column, typed(column, value), suspects)
            )
            if problems.matches:
                for key, text in matches_in(column, value):
                    check_match(
                        problems.matches, entity, column, text, path, str(given.get("direction")), suspects, key
                    )
        except InvalidValue as e:
            problems.add(f"{path}.{option}", e.message.partition(f"{option}: ")[2] or e.message)
            continue
        put_option(column, value, columns, cleared)
    uuid = given.get(UUID) if by_uuid else None
    if uuid is not None and not is_uuid(str(uuid)):
        problems.add(f"{path}.{UUID}", f"{uuid!r} is not a valid uuid")
    children = {branch.option: [node.desired for node in below] for branch, below in branches.items() if branch.child}
    desired = Desired(
        entity,
        None if uuid is None else str(uuid).lower(),
        {},
        columns,
        frozenset(cleared),
        children=children,
        attachments=attachments,
    )
    node = Node(kind, desired, path, branches, suspects)
    if not uuid:
        _identify(node, given, values, problems)
    return node


def _identify(node: Node, given: dict[Any, Any], values: dict[str, Any], problems: Problems) -> None:
    """Set the identity of a row from its converted options."""
    entity = node.kind.entity
    for option in entity.identity:
        column = node.kind.options[option]
        if option in values:
            node.desired.identity[option] = values[option]
        elif column.empty is not None:
            node.desired.identity[option] = column.empty
        elif (column.required or option == entity.identity[0]) and given.get(option) is None:
            problems.add(node.path, f"{option} is required to identify the {entity.table}")


def _below(branch: Branch, value: Any, path: str, problems: Problems) -> list[Node]:
    if branch.child and branch.child.single:
        return _nodes(branch.kind, [value], path, problems, numbered=False, by_uuid=False) if value != {} else []
    if not isinstance(value, list):
        problems.add(path, f"must be a list of rows, not {kind_of(value)}")
        return []
    return _nodes(branch.kind, value, path, problems, by_uuid=branch.child is None)
