# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Convert records to the plain data that Ansible passes between a module and an action, and back. Pure."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import fields, is_dataclass
from functools import cache
from typing import Any, TypeVar, Union, cast, get_args, get_origin, get_type_hints

from ..._base.diagnostic import Diagnostic

R = TypeVar("R")


def to_data(value: Any) -> Any:
    """Return a value with a dictionary in place of each dataclass and named tuple."""
    if isinstance(value, Diagnostic):
        return value.to_result()
    if is_dataclass(value):
        return {field.name: to_data(getattr(value, field.name)) for field in fields(value)}
    if hasattr(value, "_asdict"):
        return to_data(value._asdict())
    if isinstance(value, Mapping):
        return {key: to_data(item) for key, item in value.items()}
    if isinstance(value, (list, tuple)):
        return [to_data(item) for item in value]
    return value


def from_data(record: type[R], data: Mapping[str, Any]) -> R:
    """Return the record that `to_data` has converted. The annotations of its fields name the nested records."""
    return cast(R, _parsed(record, data))


def _parsed(annotation: Any, data: Any) -> Any:
    if data is None:
        return None
    origin = get_origin(annotation)
    if origin is Union:  # only Optional
        return _parsed(get_args(annotation)[0], data)
    if origin in (list, tuple):
        return origin(_parsed(get_args(annotation)[0], item) for item in data)
    if origin is dict:
        return {key: _parsed(get_args(annotation)[1], item) for key, item in data.items()}
    if is_dataclass(annotation) or hasattr(annotation, "_fields"):
        annotations = _annotations(annotation)
        return annotation(**{name: _parsed(annotations[name], item) for name, item in data.items()})
    return data


@cache
def _annotations(record: type) -> dict[str, Any]:
    return get_type_hints(record)
