# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Workloads outside Kubernetes, and the selectors of manifests that choose from them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import Any, Generic, NamedTuple, Optional, TypeVar

from ansible_collections.northbound.ovn.plugins.module_utils._ovn.values import (
    InvalidPolicy,
    address,
    expect,
    fields,
    listed,
    mapping,
    needed_field,
    port,
    protocol,
    text,
)

_OPERATORS = ("In", "NotIn", "Exists", "DoesNotExist")
_NAME = "kubernetes.io/metadata.name"  # the label that each namespace has
_MOST = 3_000_000  # comparisons of a selector with a workload, which take some seconds
_Item = TypeVar("_Item")
Selector = tuple[tuple[str, str, Collection[Any]], ...]  # the key, operator and values of all its conditions


class LabeledPort(NamedTuple):
    """A port of a logical switch, with what Kubernetes knows of a pod.

    :param ports: the number for each name and protocol. An empty protocol means all.
    """

    port: str
    namespace: str
    labels: Mapping[str, Any]
    ports: Mapping[tuple[str, str], int]
    addresses: Sequence[Any] = ()  # of the module ipaddress

    def number(self, name: str, protocol: str) -> Optional[int]:
        """Return the number of a named port, if the workload has it for this protocol."""
        return self.ports.get((name, protocol)) or self.ports.get((name, ""))

    def each_version(self) -> list[Any]:
        """Return the first address of each IP version, as a pod has them."""
        return [*{address.version: address for address in reversed(self.addresses)}.values()][::-1]


def workload(given: Any, place: str) -> LabeledPort:
    """Return a workload as users describe it."""
    found = fields(given, ("port", "namespace", "labels", "ports", "addresses"), place)
    expect("port" in found, place, "needs port, the name of a port of a logical switch")
    return LabeledPort(
        text(found["port"], f"{place}.port"),
        text(found.get("namespace", "default"), f"{place}.namespace"),
        labels(found.get("labels") or {}, f"{place}.labels"),
        _ports(found.get("ports") or {}, f"{place}.ports"),
        [address(one, f"{place}.addresses") for one in listed(found.get("addresses"))],
    )


def _ports(given: Any, place: str) -> dict[tuple[str, str], int]:
    """Return the named ports of a dictionary of numbers, or of a list as containers have it."""
    if not isinstance(given, (list, tuple)):
        return {
            (text(name, place), ""): port(value, f"{place}.{name}") for name, value in mapping(given, place).items()
        }
    found: dict[tuple[str, str], int] = {}
    for index, one in enumerate(given):
        at = f"{place}[{index}]"
        content = fields(one, ("containerPort", "hostIP", "hostPort", "name", "protocol"), at)
        number = port(needed_field(content, "containerPort", at), f"{at}.containerPort")
        if content.get("name"):
            found.setdefault((text(content["name"], f"{at}.name"), protocol(content, at)), number)
    return found


def labels(given: Any, place: str) -> dict[str, Any]:
    """Return labels with their keys as text."""
    return {text(key, place): value for key, value in mapping(given, place).items()}


class Selection(NamedTuple):
    """Workloads that selectors have chosen. Equal selectors have the same text."""

    text: str
    workloads: Sequence[LabeledPort]


class _Index(Generic[_Item]):
    """Workloads or namespaces by their labels, so that a selector is not compared with all of them."""

    def __init__(self) -> None:
        self.all: list[_Item] = []
        # `None` for values that are not text
        self._by_label: dict[str, dict[Optional[str], list[_Item]]] = defaultdict(lambda: defaultdict(list))
        self._by_key: dict[str, list[_Item]] = defaultdict(list)

    def add(self, item: _Item, labels: Mapping[str, Any]) -> None:
        """Add an item with its labels."""
        self.all.append(item)
        for key, value in labels.items():
            self._by_key[key].append(item)
            self._by_label[key][value if isinstance(value, str) else None].append(item)

    def candidates(self, conditions: Selector) -> list[Sequence[_Item]]:
        """Return the items that the narrowest condition leaves, in several lists."""
        choices: list[list[Sequence[_Item]]] = []
        for key, operator, values in conditions:
            if operator == "In" and isinstance(values, frozenset):
                choices.append([self._by_label[key].get(value, ()) for value in [*sorted(values), None]])
            elif operator in ("In", "Exists"):
                choices.append([self._by_key[key]])
        return min(choices, key=_size, default=[self.all])


def _size(lists: Iterable[Sequence[Any]]) -> int:
    return sum(map(len, lists))


class Cluster:
    """The workloads and namespaces that selectors choose from.

    `aliases` has the second addresses of nodes, by their first ones.
    """

    def __init__(
        self,
        workloads: Iterable[LabeledPort],
        namespaces: Mapping[Any, Any],
        aliases: Optional[Mapping[Any, Any]] = None,
    ) -> None:
        self.aliases = aliases or {}
        self._everywhere: _Index[LabeledPort] = _Index()
        self._of: dict[str, _Index[LabeledPort]] = defaultdict(_Index)
        for one in workloads:
            self._everywhere.add(one, one.labels)
            self._of[one.namespace].add(one, one.labels)
        self.workloads = self._everywhere.all
        given = {
            text(name, "namespaces"): labels(some or {}, f"namespaces.{name}")
            for name, some in mapping(namespaces, "namespaces").items()
        }
        self._labels = {name: {_NAME: name, **given.get(name, {})} for name in {**self._of, **given}}
        self._spaces: _Index[str] = _Index()
        for name, some in self._labels.items():
            self._spaces.add(name, some)
        self._selected: dict[str, Selection] = {}
        self._chosen: dict[Selector, dict[str, None]] = {}
        self._compared = 0

    def select(self, pods: Any, namespaces: Any, place: str) -> Selection:
        """Return the workloads with matching labels in the namespaces that a selector, or one name, chooses."""
        spaces = (
            _named(namespaces) if isinstance(namespaces, str) else selector(namespaces, f"{place}.namespaceSelector")
        )
        chosen = selector(pods, f"{place}.podSelector")
        name = _text(chosen, spaces)
        if name not in self._selected:
            names, candidates = self._namespaces(spaces), self._everywhere.candidates(chosen)
            if _size(candidates) > len(names):
                candidates = [some for space in names for some in self._of[space].candidates(chosen)]
            self._count(_size(candidates))
            workloads = [
                one
                for some in candidates
                for one in some
                if one.namespace in names and matches(chosen, one.labels, "workload", one.port)
            ]
            self._selected[name] = Selection(name, workloads)
        return self._selected[name]

    def whole(self, namespace: Optional[str] = None) -> Selection:
        """Return all workloads, or those of one namespace. Unlike `select`, this never fails."""
        if namespace is None:
            return Selection(_text((), ()), self.workloads)
        return Selection(_text((), _named(namespace)), self._of[namespace].all)

    def _count(self, comparisons: int) -> None:
        self._compared += comparisons
        expect(
            self._compared <= _MOST,
            "manifests",
            f"have too many selectors for {len(self.workloads)} workloads; divide them between documents",
        )

    def _namespaces(self, conditions: Selector) -> Collection[str]:
        """Return the namespaces with matching labels."""
        if conditions not in self._chosen:
            candidates = self._spaces.candidates(conditions)
            self._count(_size(candidates))
            self._chosen[conditions] = dict.fromkeys(
                name
                for some in candidates
                for name in some
                if matches(conditions, self._labels[name], "namespace", name)
            )
        return self._chosen[conditions]


def _named(namespace: str) -> Selector:
    return ((_NAME, "In", frozenset([namespace])),)


def _text(pods: Selector, namespaces: Selector) -> str:
    return f"pods {_written(pods)} in namespaces {_written(namespaces)}"


def _written(conditions: Selector) -> str:
    """Return a selector as `kubectl` takes it, in one order."""
    forms = {"In": "{} in ({})", "NotIn": "{} notin ({})", "Exists": "{}", "DoesNotExist": "!{}"}
    return (
        ",".join(
            sorted(
                {
                    forms[operator].format(key, ",".join(sorted(map(str, values))))
                    for key, operator, values in conditions
                }
            )
        )
        or "*"
    )


def selector(given: Any, place: str) -> Selector:
    """Return the conditions of a selector. One without conditions selects everything."""
    found = fields(given, ("matchLabels", "matchExpressions"), place)
    conditions: list[tuple[str, str, list[Any]]] = [
        (key, "In", [value]) for key, value in labels(found.get("matchLabels", {}), f"{place}.matchLabels").items()
    ]
    for number, term in enumerate(listed(found.get("matchExpressions"))):
        at = f"{place}.matchExpressions[{number}]"
        content = fields(term, ("key", "operator", "values"), at)
        expect("key" in content, at, "needs key, the name of a label")
        operator, values = str(content.get("operator")), listed(content.get("values"))
        expect(operator in _OPERATORS, f"{at}.operator", f"{operator} must be one of {', '.join(_OPERATORS)}")
        wanted = operator in ("In", "NotIn")
        expect(
            bool(values) == wanted,
            f"{at}.values",
            f"{'must not be empty' if wanted else 'must be omitted'} for {operator}",
        )
        conditions.append((text(content["key"], f"{at}.key"), operator, values))
    for key, dummy, values in conditions:
        for value in values:
            text(value, f"{place}: label {key}")
    return tuple(
        (key, operator, frozenset(values) if all(isinstance(value, str) for value in values) else tuple(values))
        for key, operator, values in conditions
    )


def matches(conditions: Selector, labels: Mapping[str, Any], kind: str, name: str) -> bool:
    """Whether all conditions hold for the labels of an object."""
    for key, operator, values in conditions:
        label = labels.get(key)
        if operator in ("Exists", "DoesNotExist"):
            holds = (key in labels) == (operator == "Exists")
        elif isinstance(label, str) and isinstance(values, frozenset):
            holds = (label in values) == (operator == "In")
        else:
            found = key in labels and any(_same(label, value, f"{kind} {name}: label {key}") for value in values)
            holds = found == (operator == "In")
        if not holds:
            return False
    return True


def _same(label: Any, wanted: Any, place: str) -> bool:
    """Whether a label has a value.

    Unquoted numbers count as the text that YAML has read, unless it may have been another one.
    """
    if isinstance(label, str) and isinstance(wanted, str):
        return label == wanted
    found, other = text(label, place), text(wanted, place)
    number = _number(found)
    if found != other and number is not None and number == _number(other):
        raise InvalidPolicy(
            f"{place}: {found} and {other} are the same number for YAML, but not the same text; put both in quotes"
        )
    return found == other


def _number(value: str) -> Optional[int]:
    """Return the number that YAML reads in an unquoted text, such as 8 in 010."""
    try:
        return int(value, 8 if value.startswith("0") and value.isdigit() else 0)
    except ValueError:
        return None
