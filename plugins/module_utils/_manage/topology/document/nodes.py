# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert a topology document to desired rows. This finds all errors in the document at once, without a server."""

from __future__ import annotations

import difflib
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import chain
from typing import Any, Callable, NamedTuple, Optional

from ...._base.diagnostic import Diagnostic
from ...._base.errors import InvalidValue, TaskError
from ...._base.ovsdb.schema import is_uuid
from ...._base.text import and_more, printable
from ...._ovn.match.columns import matches_in
from ...._ovn.match.task import Matches
from ...._ovn.network.row_marks import has_rule_mark
from ...._ovn.tables.columns import OWNER_KEY
from ...._ovn.tables.declare import Child, Column
from ...._ovn.tables.named import NAMED
from ...rows.current import StoredRow
from ...rows.desired import Desired, put_option
from ...rows.result import identity_label
from ...rows.typed import kind_of, typed
from ...rows.validate import already_invalid
from .kinds import ROOTS, UUID, Branch, Kind, plural
from .suspect_values import SuspectValue, check_match, validate
from .wording import Wording

BACKUP = "backup"  # the key of a backup that is not a table, and says whose it is
_NAMES = Column("names", "list")
SHOWN = 50  # maximum number of errors in a message
_LISTED = 1000  # maximum number of errors in the details
_LONGEST = 1000  # maximum number of characters of an error
MOST_ROWS = 500_000
_NOTHING: dict[Any, Any] = {}  # shared by all rows without branches, inline rows or attachments


class Node:
    """A row of the document.

    :param path: what messages call it, such as `logical_switches[3].ports[17]`. It comes from `Wording.row_path`, and
        need not be unique.
    :param branches: the rows below it, for the branches that the document contains.
    :param parent: the row above it.
    :param branch: the branch of the parent that holds it.
    :param row: the existing row in the database, once found.
    :param settled: the existing row needs neither a change nor a warning.
    :param suspects: invalid values, which only an existing row can have.
    :param written: the row as the document has it, without references that other rows list; `None` if only those refer
        to it.
    :param given: the dictionary from which it was converted.
    :param duplicate_of: an earlier inline row of the same parent with the same identity.
    :param own: the row belongs to the owner of the document, or will after the change.
    :param exact: `desired` and `branches` also have what resets the existing row.
    """

    __slots__ = (
        "_branches",
        "branch",
        "branches",
        "desired",
        "duplicate_of",
        "exact",
        "given",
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
        self.given: Mapping[str, Any] = _NOTHING
        self.path = path
        self.branches = self._branches = branches
        self.parent: Optional[Node] = None
        self.branch: Optional[Branch] = None
        self.row: Optional[StoredRow] = None
        self.settled = self.own = self.exact = False
        self.duplicate_of: Optional[Node] = None
        for branch, nodes in branches.items():
            for node in nodes:
                node.parent = self
                node.branch = branch

    def reset(self) -> None:
        """Forget what an earlier plan has found or added, also in the rows below."""
        self.desired = self.written or self.desired
        self.branches = self._branches
        self.row = None
        self.settled = self.own = self.exact = False
        for nodes in self.branches.values():
            for node in nodes:
                node.reset()

    @property
    def names(self) -> list[str]:
        """The names that references can use: its name, if it has one, and its uuid, if the document contains it."""
        ref = NAMED.get(self.kind.entity.table)
        desired = self.desired
        if ref is None:
            name = desired.columns.get("name")
        elif ":" in ref.key:
            column, _sep, key = ref.key.partition(":")
            name = desired.columns.get(column, {}).get(key)
        else:
            name = " ".join(
                [str(desired.identity.get(column, desired.columns.get(column, ""))) for column in ref.columns()]
            )
        names = [name] if name else []
        if desired.uuid:
            names.append(desired.uuid)
        return names

    @property
    def child(self) -> Optional[Child]:
        """The declaration of an inline row; `None` for other rows."""
        return self.branch.child if self.branch else None

    @property
    def label(self) -> str:
        """The name of the row in a diff."""
        return self.desired.uuid or identity_label(self.kind.entity, self.desired.identity) or self.kind.entity.table

    @property
    def where(self) -> tuple[str, ...]:
        """The path of the row in a diff: table and row, branch and row, and so on.

        A row that can only exist once has no label.
        """
        if self.parent and self.branch:
            above = (*self.parent.where, self.branch.option)
        else:
            above = (plural(self.kind.entity.table),)
        child = self.child
        exists_once = child.single if child else self.kind.entity.singleton
        return above if exists_once else (*above, self.label)

    def set_column(self, column: str, value: Any) -> None:
        """Change a desired column for this plan. `written` stays as it is."""
        self.desired = replace(self.desired, columns={**self.desired.columns, column: value})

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


class DocumentProblem(NamedTuple):
    """Something that is wrong in a document. Its message is `PATH: PROBLEM; REMEDY`.

    :param path: the row or option, as `Node.path` has it; empty if the problem names its row itself.
    """

    path: str
    problem: str
    remedy: str = ""

    @classmethod
    def from_error(cls, path: str, error: TaskError) -> DocumentProblem:
        """Return the problem for an error about the row at `path`. Its option is one of this row."""
        problem = ": ".join(filter(None, [*error.contexts, error.option, error.problem]))
        remedy = "; ".join(filter(None, [error.remedy, *error.notes]))
        return cls(path, printable(problem), printable(remedy))

    @property
    def message(self) -> str:
        """The sentence for people."""
        message = f"{self.path}: {self.problem}" if self.path else self.problem
        return f"{message}; {self.remedy}" if self.remedy else message

    @property
    def warning_about_existing_row(self) -> Diagnostic:
        """The warning for a row that the document does not change."""
        return already_invalid(self.path, self.problem, self.remedy)


def listed_twice(node: Node, first: Node) -> DocumentProblem:
    """Return the problem of a row with the same identity as an earlier one in its list."""
    return DocumentProblem(node.path, f"{node.label} is listed twice, first as {first.path}")


class Problems:
    """The errors in a document.

    :param matches: collects and checks the match expressions; without it, they are not checked.
    :param wording: that of the module; by default, that of `topology`.
    :param is_canonical: recognizes the rows and values that a program has generated, and that need no check.
    """

    def __init__(
        self,
        matches: Optional[Matches] = None,
        wording: Optional[Wording] = None,
        is_canonical: Callable[[Any], bool] = lambda _value: False,
    ) -> None:
        self.is_canonical = is_canonical
        self.matches = matches
        self.wording = wording or Wording()
        self.found: list[DocumentProblem] = []  # the first errors
        self.count = 0
        self.rows = 0  # of the document
        self.existing: list[DocumentProblem] = []  # those of rows that the database already contains in this form
        self.valueless: dict[str, str] = {}  # the path of a list of rows that has no value, by table
        self.is_unchanged: Callable[[Node], bool] = lambda _node: False

    def append(self, problem: DocumentProblem) -> None:
        """Add an error."""
        self.count += 1
        if self.count <= _LISTED:
            self.found.append(problem)

    def add(self, path: str, problem: str, remedy: str = "") -> None:
        """Add an error for the option or row at `path`."""
        self.append(DocumentProblem(path, problem, remedy))

    def add_error(self, path: str, error: TaskError) -> None:
        """Add an error that was raised for the row at `path`."""
        self.append(DocumentProblem.from_error(path, error))

    def add_wrong_value(self, path: str, error: TaskError) -> None:
        """Add an error that was raised for the option at `path`, without naming this option again."""
        self.add(path, printable(error.problem), printable(error.remedy or ""))

    def add_unknown(self, path: str, name: str, known: Iterable[str], problem: str) -> None:
        """Add an error for a name that is not one of the known ones.

        Only the errors that are shown suggest another one.
        """
        similar = difflib.get_close_matches(name, list(known), 1) if self.count < _LISTED else []
        if similar:
            self.add(path, problem, f"did you mean {similar[0]}?")
        else:
            self.add(path, problem, f"it must be one of {', '.join(sorted(known))}")

    def count_rows(self, number: int) -> None:
        """Count the rows of the document, and stop if there are too many."""
        self.rows += number
        if self.rows > MOST_ROWS:
            raise InvalidValue(
                f"the document has more than {MOST_ROWS:,} rows",
                remedy="divide it into several documents, each with its own owner",
            )

    def refuse(self, problem: DocumentProblem, *rows: Node) -> None:
        """Add an error, or a warning if the document changes none of the rows that have the problem."""
        if all(map(self.is_unchanged, rows)):
            self.existing.append(problem)
        else:
            self.append(problem)

    def raise_if_any(self) -> None:
        """Raise an InvalidValue with all errors, if there are any."""
        if not self.found:
            return
        messages = [_shortened(problem.message) for problem in self.found]
        shown = messages[:SHOWN]
        if self.count > SHOWN:
            shown.append(and_more(self.count - SHOWN))
        raise InvalidValue(self.wording.errors(self.count, "; ".join(shown)), details="\n".join(messages))


def _shortened(message: str) -> str:
    if len(message) <= _LONGEST:
        return message
    half = _LONGEST // 2
    return f"{message[:half]} ... {message[-half:]}"


def names_owners(document: Any) -> bool:
    """Return whether a document has the marks of owners, like an export of the whole network."""
    return OWNER_KEY in str(document)


def _is_network_definition(value: Any) -> bool:
    """Return whether a value has the options of the module `network`."""
    return isinstance(value, dict) and ("subnets" in value or "workloads" in value)


def _refuse_unknown_tables(document: dict[Any, Any], problems: Problems) -> None:
    for name, value in document.items():
        if name in ROOTS or name == BACKUP:
            continue
        if _is_network_definition(value):
            remedy = f"pass the value of {name}, or move its keys to the top level of the file"
            problems.add(str(name), "a variable with a network definition, not a table", remedy)
        else:
            problems.add_unknown(str(name), str(name), ROOTS, "not a table of the Northbound")


def _refuse_network_definition(document: dict[Any, Any], problems: Problems) -> None:
    if "name" in document:
        problems.add("document", "is a network definition, not tables", "apply it with northbound.ovn.network")
    else:
        problem = "is a network definition without a name"
        problems.add("document", problem, "add name, as for the northbound.ovn.network module")


def nodes(document: Any, problems: Problems) -> list[Node]:
    """Return the rows of the root tables in the document, with all rows below them, in the order of `ROOTS`."""
    if not isinstance(document, dict):
        problems.add("document", f"must be a dictionary of tables, not {kind_of(document)}")
        return []
    if _is_network_definition(document) and "logical_switches" not in document:
        _refuse_network_definition(document, problems)
        return []
    _refuse_unknown_tables(document, problems)
    roots: list[Node] = []
    for name, kind in ROOTS.items():
        if name not in document:
            continue
        given = document[name]
        if given is None:
            problems.valueless[kind.entity.table] = name
        elif kind.entity.singleton:
            roots += _single_row(kind, given, name, problems)
        else:
            roots += _list_of_rows(kind, given, name, problems, parent=None, by_uuid=True)
    return roots


def by_kind(roots: Iterable[Node]) -> Kinds:
    """Group the rows and all rows below them by kind."""
    kinds: Kinds = {}
    for root in roots:
        for node in root.walk():
            kinds.setdefault(node.kind, []).append(node)
    return kinds


def nodes_of(kinds: Kinds, table: str) -> list[Node]:
    """Return the rows of one table. ACLs, for instance, are of several kinds: one for each table of their parents."""
    rows: list[Node] = []
    for kind, of_kind in kinds.items():
        if kind.entity.table == table:
            rows += of_kind
    return rows


def walk(roots: Iterable[Node]) -> Iterator[Node]:
    """Return some rows and all rows below them."""
    return chain.from_iterable(root.walk() for root in roots)


def _single_row(kind: Kind, given: Any, path: str, problems: Problems) -> list[Node]:
    """Return a row that can only exist once; none if it has an error."""
    problems.count_rows(1)
    node = _node(kind, given, path, problems, by_uuid=False)
    return [node] if node else []


def _list_of_rows(kind: Kind, items: Any, path: str, problems: Problems, parent: Any, by_uuid: bool) -> list[Node]:
    """Return the rows of one list that have no error.

    :param parent: the row that has the list, as the document has it.
    :param by_uuid: `uuid` can identify the rows. It cannot for inline rows.
    """
    if not isinstance(items, list):
        problems.add(path, f"must be a list of rows, not {kind_of(items)}")
        return []
    problems.count_rows(len(items))
    row_path = problems.wording.row_path
    rows: list[Node] = []
    by_identity: dict[tuple[Any, ...], Node] = {}
    for index, given in enumerate(items):
        node = _node(kind, given, row_path(f"{path}[{index}]", given, parent), problems, by_uuid)
        if node is None:
            continue
        rows.append(node)
        desired = node.desired
        if not desired.uuid and not desired.identity:
            continue
        first = by_identity.setdefault((desired.uuid, *desired.identity.items()), node)
        if first is node:
            continue
        if by_uuid:
            problems.append(listed_twice(node, first))
        else:
            node.duplicate_of = first
    return rows


def _node(kind: Kind, given: Any, path: str, problems: Problems, by_uuid: bool) -> Optional[Node]:
    """Return one row with the rows below it; `None` if one of them has an error."""
    if not isinstance(given, dict):
        problems.add(path, f"must be a dictionary, not {kind_of(given)}")
        return None
    earlier_errors = problems.count
    if problems.is_canonical(given) or _is_plain(kind, given):
        # rows that several others share get the columns of all descriptions
        columns = {**given} if kind.inline else given
        desired = Desired(kind.entity, columns=columns, children=_NOTHING, attachments=_NOTHING)
        node = Node(kind, desired, path, _NOTHING)
        _identify(node, given, given, problems)
    else:
        node = _RowConverter(kind, given, path, problems).convert(by_uuid)
    node.given = given
    return node if problems.count == earlier_errors else None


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


class _RowConverter:
    """Converts and checks the options of one row, with the rows below it."""

    def __init__(self, kind: Kind, given: dict[Any, Any], path: str, problems: Problems) -> None:
        self._kind = kind
        self._given = given
        self._path = path
        self._problems = problems
        self._values: dict[str, Any] = {}  # by option
        self._columns: dict[str, Any] = {}  # the same values by column
        self._cleared: set[str] = set()
        self._attachments: dict[str, list[str]] = {}
        self._branches: dict[Branch, list[Node]] = {}
        self._suspects: list[SuspectValue] = []

    def convert(self, by_uuid: bool) -> Node:
        """Return the row."""
        kind = self._kind
        for option, value in self._given.items():
            if option == UUID and by_uuid:
                continue
            if value is None:
                self._note_valueless(option)
            elif option in kind.options:
                self._add_column(option, value)
            elif option in kind.attachments:
                self._add_attachment(option, value)
            elif option in kind.branches:
                self._add_branch(kind.branches[option], value)
            else:
                known = [*kind.options, *kind.branches, *kind.attachments]
                problem = f"not a column of {kind.entity.table}"
                self._problems.add_unknown(f"{self._path}.{option}", str(option), known, problem)
        return self._node(self._given.get(UUID) if by_uuid else None)

    def _note_valueless(self, option: str) -> None:
        branch = self._kind.branches.get(option)
        if branch:
            self._problems.valueless[branch.kind.entity.table] = f"{self._path}.{option}"

    def _add_column(self, option: str, value: Any) -> None:
        entity = self._kind.entity
        column = self._kind.options[option]
        if not self._problems.is_canonical(value) and not _is_plain(self._kind, {option: value}):
            try:
                value = validate(entity, column, typed(column, value), self._suspects)
            except InvalidValue as e:
                self._problems.add_wrong_value(f"{self._path}.{option}", e)
                return
        self._values[option] = value
        matches = self._problems.matches
        if matches:
            for key, text in matches_in(column, value):
                check_match(matches, entity, column, text, self._path, self._direction(), self._suspects, key)
        put_option(column, value, self._columns, self._cleared)

    def _direction(self) -> str:
        """Return the direction for advice about a match. The user cannot edit the matches of a network's rules."""
        ids = self._given.get("external_ids")
        return "" if isinstance(ids, dict) and has_rule_mark(ids) else str(self._given.get("direction"))

    def _add_attachment(self, option: str, value: Any) -> None:
        try:
            self._attachments[option] = sorted(set(typed(_NAMES, value)))
        except InvalidValue as e:
            self._problems.add_wrong_value(f"{self._path}.{option}", e)

    def _add_branch(self, branch: Branch, value: Any) -> None:
        path = f"{self._path}.{branch.option}"
        if not branch.is_single:
            rows = _list_of_rows(branch.kind, value, path, self._problems, self._given, by_uuid=branch.child is None)
        elif value == {}:
            rows = []
        else:
            rows = _single_row(branch.kind, value, path, self._problems)
        self._branches[branch] = rows

    def _node(self, uuid: Any) -> Node:
        if uuid is not None and not is_uuid(str(uuid)):
            self._problems.add(f"{self._path}.{UUID}", f"{uuid!r} is not a valid uuid")
        children = {}
        for branch, below in self._branches.items():
            if branch.child:
                children[branch.option] = [node.desired for node in below]
        desired = Desired(
            self._kind.entity,
            uuid=None if uuid is None else str(uuid).lower(),
            identity={},
            columns=self._columns,
            cleared=frozenset(self._cleared),
            children=children,
            attachments=self._attachments,
        )
        node = Node(self._kind, desired, self._path, self._branches, self._suspects)
        if not uuid:
            _identify(node, self._given, self._values, self._problems)
        return node


def _identify(node: Node, given: dict[Any, Any], values: dict[str, Any], problems: Problems) -> None:
    """Set the identity of a row from its converted options."""
    entity = node.kind.entity
    for option in entity.identity:
        if option in values:
            node.desired.identity[option] = values[option]
            continue
        column = node.kind.options[option]
        if column.empty is not None:
            node.desired.identity[option] = column.empty
        elif (column.required or option == entity.identity[0]) and given.get(option) is None:
            problems.add(node.path, f"{option} is required to identify the {entity.table}")
