# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read YAML, and keep what was typed.

Without quotes, 12:30:45, 0x1F or 1.10 may be meant as a string, `no` as a name, and 0100 as one hundred.
"""

from __future__ import annotations

import contextlib
import re
from collections.abc import Iterator
from typing import Any

with contextlib.suppress(ImportError):  # the module reports a missing library when it needs it
    import yaml

from ...._base.repeated_keys import RepeatedKey, same
from ...rows.typed import WrittenFloat, WrittenInt, number
from .yaml_limits import check_limits

_TEXT = "tag:yaml.org,2002:str"
_MERGE = "tag:yaml.org,2002:merge"
_LIST = "tag:yaml.org,2002:seq"
_WORDS = {f"tag:yaml.org,2002:{name}" for name in ("bool", "null")}
_NUMBERS = {f"tag:yaml.org,2002:{name}" for name in ("int", "float")}
_LEADING_ZERO = re.compile(r"[-+]?0[0-9]+")


def yaml_load(text: str) -> Any:
    """Return the value of a YAML document. Dates are strings.

    :raises RepeatedKey: a dictionary has different values for one key.
    :raises InvalidValue: the document is nested too deeply, or its aliases expand too much.
    """

    class Loader(getattr(yaml, "CSafeLoader", yaml.SafeLoader)):  # type: ignore[misc]
        """A safe loader."""

    Loader.add_constructor("tag:yaml.org,2002:int", _integer)
    Loader.add_constructor("tag:yaml.org,2002:float", _float)
    Loader.add_constructor("tag:yaml.org,2002:timestamp", Loader.construct_yaml_str)
    check_limits(yaml.parse(text, Loader))
    loader = Loader(text)
    try:
        node = loader.get_single_node()
        # Constructing a value resolves its merge keys in place, so all keys are compared first.
        for (first_key, first_value), (key, value) in list(_repeated(loader, node)):
            if not same(loader.construct_document(first_value), loader.construct_document(value)):
                raise RepeatedKey(key.value, first_key.start_mark.line + 1, key.start_mark.line + 1)
        return None if node is None else loader.construct_document(node)
    finally:
        loader.dispose()


def _repeated(loader: Any, document: Any) -> Iterator[tuple[Any, Any]]:
    """Yield each pair of entries of one dictionary with the same key, in all dictionaries of a document."""
    pending = [document]
    visited = set()
    while pending:
        node = pending.pop()
        if not isinstance(node, yaml.CollectionNode) or node in visited:
            continue
        visited.add(node)
        if isinstance(node, yaml.SequenceNode):
            pending += reversed(node.value)
            continue
        pending += [value for _key, value in reversed(node.value)]
        text_keys = {key.value for key, _value in node.value if key.tag == _TEXT and key.id == "scalar"}
        if len(text_keys) < len(node.value):
            _join_merges(node)
            yield from _repeated_in(loader, node)


def _repeated_in(loader: Any, dictionary: Any) -> Iterator[tuple[Any, Any]]:
    """Yield the pairs of entries whose keys are the same text (80 and "80") or the same number (16 and 0x10).

    Keys such as `no` become text.
    """
    first_entries: dict[Any, Any] = {}
    for entry in dictionary.value:
        key = entry[0]
        if key.tag in _WORDS:
            key.tag = _TEXT
        if key.id != "scalar":
            continue
        spellings = [key.value]
        if key.tag in _NUMBERS:
            spellings.append(loader.construct_object(key))
        for spelling in spellings:
            if first_entries.setdefault(spelling, entry) is not entry:
                yield first_entries[spelling], entry


def _join_merges(node: Any) -> None:
    """Replace several merge keys of a dictionary by one with a list, in which the last one wins.

    Some PyYAML releases ignore the others.
    """
    merges = [entry for entry in node.value if entry[0].tag == _MERGE]
    if len(merges) <= 1:
        return
    sources = []
    for _key, value in reversed(merges):
        if value.id == "sequence":
            sources += value.value
        else:
            sources.append(value)
    merge_key, _value = merges[0]
    other_entries = [entry for entry in node.value if entry not in merges]
    node.value = [(merge_key, yaml.SequenceNode(_LIST, sources)), *other_entries]


def _integer(loader: Any, node: Any) -> Any:
    """Return a whole number. YAML 1.1 would read one with a leading zero as octal."""
    value = int(node.value, 10) if _LEADING_ZERO.fullmatch(node.value) else loader.construct_yaml_int(node)
    return _written(WrittenInt(value), node.value)


def _float(loader: Any, node: Any) -> Any:
    return _written(WrittenFloat(loader.construct_yaml_float(node)), node.value)


def _written(value: WrittenInt | WrittenFloat, text: str) -> Any:
    value.text = text
    plain = number(value)
    return plain if str(plain) == text else value
