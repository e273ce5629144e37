# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Workloads outside Kubernetes, and the selectors of manifests that choose from them."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from itertools import chain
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
        first = {address.version: address for address in reversed(self.addresses)}
        return list(reversed(first.values()))


def workload(given: Any, place: str) -> LabeledPort:
    """Return a workload as users describe it."""
    content = fields(given, ("port", "namespace", "labels", "ports", "addresses"), place)
    expect("port" in content, place, "needs port, the name of a port of a logical switch")
    return LabeledPort(
        text(content["port"], f"{place}.port"),
        text(content.get("namespace", "default"), f"{place}.namespace"),
        labels(content.get("labels") or {}, f"{place}.labels"),
        _ports(content.get("ports") or {}, f"{place}.ports"),
        [address(entry, f"{place}.addresses") for entry in listed(content.get("addresses"))],
    )


def _ports(given: Any, place: str) -> dict[tuple[str, str], int]:
    """Return the named ports of a dictionary of numbers, or of a list as containers have it."""
    if not isinstance(given, (list, tuple)):
        return {
            (text(name, place), ""): port(value, f"{place}.{name}") for name, value in mapping(given, place).items()
        }
    ports: dict[tuple[str, str], int] = {}
    for index, entry in enumerate(given):
        at = f"{place}[{index}]"
        content = fields(entry, ("containerPort", "hostIP", "hostPort", "name", "protocol"), at)
        number = port(needed_field(content, "containerPort", at), f"{at}.containerPort")
        if content.get("name"):
            ports.setdefault((text(content["name"], f"{at}.name"), protocol(content, at)), number)
    return ports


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
        for member in workloads:
            self._everywhere.add(member, member.labels)
            self._of[member.namespace].add(member, member.labels)
        self.workloads = self._everywhere.all
        given = {
            text(name, "namespaces"): labels(content or {}, f"namespaces.{name}")
            for name, content in mapping(namespaces, "namespaces").items()
        }
        self._labels = {name: {**given.get(name, {}), _NAME: name} for name in {**self._of, **given}}
        self._spaces: _Index[str] = _Index()
        for name, namespace_labels in self._labels.items():
            self._spaces.add(name, namespace_labels)
        self._selected: dict[str, Selection] = {}
        self._chosen: dict[Selector, dict[str, None]] = {}
        self._compared = 0

    def select(self, pods: Any, namespaces: Any, place: str) -> Selection:
        """Return the workloads with matching labels in the namespaces that a selector, or one name, chooses."""
        if isinstance(namespaces, str):
            of_namespaces = _named(namespaces)
        else:
            of_namespaces = selector(namespaces, f"{place}.namespaceSelector")
        of_pods = selector(pods, f"{place}.podSelector")
        name = _text(of_pods, of_namespaces)
        if name not in self._selected:
            self._selected[name] = Selection(name, self._matching(of_pods, self._namespaces(of_namespaces)))
        return self._selected[name]

    def _matching(self, conditions: Selector, namespaces: Collection[str]) -> list[LabeledPort]:
        """Return the workloads with matching labels in some namespaces."""
        candidates = self._everywhere.candidates(conditions)
        if _size(candidates) > len(namespaces):  # the indexes of the namespaces probably leave fewer
            candidates = []
            for namespace in namespaces:
                candidates += self._of[namespace].candidates(conditions)
        self._count(_size(candidates))
        return [
            member
            for member in chain.from_iterable(candidates)
            if member.namespace in namespaces and matches(conditions, member.labels, "workload", member.port)
        ]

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
            f"have too many selectors for {len(self.workloads)} workloads",
            "divide them between documents",
        )

    def _namespaces(self, conditions: Selector) -> Collection[str]:
        """Return the namespaces with matching labels."""
        if conditions not in self._chosen:
            candidates = self._spaces.candidates(conditions)
            self._count(_size(candidates))
            names = chain.from_iterable(candidates)
            chosen = [name for name in names if matches(conditions, self._labels[name], "namespace", name)]
            self._chosen[conditions] = dict.fromkeys(chosen)
        return self._chosen[conditions]


def _named(namespace: str) -> Selector:
    return ((_NAME, "In", frozenset([namespace])),)


def _text(pods: Selector, namespaces: Selector) -> str:
    return f"pods {_written(pods)} in namespaces {_written(namespaces)}"


def _written(conditions: Selector) -> str:
    """Return a selector as `kubectl` takes it, in one order."""
    forms = {"In": "{} in ({})", "NotIn": "{} notin ({})", "Exists": "{}", "DoesNotExist": "!{}"}
    terms = set()
    for key, operator, values in conditions:
        terms.add(forms[operator].format(key, ",".join(sorted(map(str, values)))))
    return ",".join(sorted(terms)) or "*"


def selector(given: Any, place: str) -> Selector:
    """Return the conditions of a selector. One without conditions selects everything."""
    parts = fields(given, ("matchLabels", "matchExpressions"), place)
    conditions: list[tuple[str, str, list[Any]]] = [
        (key, "In", [value]) for key, value in labels(parts.get("matchLabels", {}), f"{place}.matchLabels").items()
    ]
    for number, term in enumerate(listed(parts.get("matchExpressions"))):
        at = f"{place}.matchExpressions[{number}]"
        content = fields(term, ("key", "operator", "values"), at)
        expect("key" in content, at, "needs key, the name of a label")
        operator = str(content.get("operator"))
        values = listed(content.get("values"))
        expect(operator in _OPERATORS, f"{at}.operator", f"{operator} must be one of {', '.join(_OPERATORS)}")
        if operator in ("In", "NotIn"):
            expect(bool(values), f"{at}.values", f"must not be empty for {operator}")
        else:
            expect(not values, f"{at}.values", f"must be omitted for {operator}")
        conditions.append((text(content["key"], f"{at}.key"), operator, values))
    for key, _operator, values in conditions:
        for value in values:
            text(value, f"{place}: label {key}")
    return tuple((key, operator, _frozen(values)) for key, operator, values in conditions)


def _frozen(values: list[Any]) -> Collection[Any]:
    """Return texts as a set, which is quick to search. Values of other types must be compared one by one."""
    if all(isinstance(value, str) for value in values):
        return frozenset(values)
    return tuple(values)


def matches(conditions: Selector, labels: Mapping[str, Any], kind: str, name: str) -> bool:
    """Whether all conditions hold for the labels of an object."""
    for key, operator, values in conditions:
        label = labels.get(key)
        if operator in ("Exists", "DoesNotExist"):
            holds = (key in labels) == (operator == "Exists")
        elif isinstance(label, str) and isinstance(values, frozenset):
            holds = (label in values) == (operator == "In")
        else:
            has_value = key in labels and any(_same(label, value, f"{kind} {name}: label {key}") for value in values)
            holds = has_value == (operator == "In")
        if not holds:
            return False
    return True


def _same(label: Any, wanted: Any, place: str) -> bool:
    """Whether a label has a value.

    Unquoted numbers count as the text that YAML has read, unless it may have been another one.
    """
    if isinstance(label, str) and isinstance(wanted, str):
        return label == wanted
    actual = text(label, place)
    other = text(wanted, place)
    number = _number(actual)
    if actual != other and number is not None and number == _number(other):
        raise InvalidPolicy(
            f"{actual} and {other} are the same number for YAML, but not the same text",
            option=place,
            remedy="put both in quotes",
        )
    return actual == other


def _number(value: str) -> Optional[int]:
    """Return the number that YAML reads in an unquoted text, such as 8 in 010."""
    try:
        return int(value, 8 if value.startswith("0") and value.isdigit() else 0)
    except ValueError:
        return None
