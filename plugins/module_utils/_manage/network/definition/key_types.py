# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The means to declare the keys of a network definition: sections, keys, and the types of their values. Pure.

A type's JSON Schema must accept everything that its reader accepts, including numbers and Booleans in quotes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any, ClassVar, Generic, Optional, TypeVar

from ...._ovn.tables.forms import BOOLEANS
from ...._ovn.values import flag, mapping, number, text
from . import values

T = TypeVar("T")
Reader = Callable[[Any, str], T]  # gets a value and its place
Schema = dict[str, Any]


@dataclass(frozen=True)
class ValueType(Generic[T]):
    """A kind of value.

    :param noun: its name in the reference.
    """

    noun: str
    schema: Schema
    read: Reader[T]


@dataclass
class Key(Generic[T]):
    """A key. Its name is that of the attribute that holds it, without a trailing underscore.

    :param meaning: one or two sentences, in Markdown.
    :param example: a value in YAML's flow style.
    :param default: the value that the parser uses if the key is omitted.
    :param otherwise: describes a default that depends on other keys or on the site.
    """

    type: ValueType[T]
    meaning: str
    example: str
    default: Optional[T] = None
    otherwise: str = ""
    required: bool = False
    name: str = field(init=False)

    def __set_name__(self, _section: Any, attribute: str) -> None:
        self.name = attribute.removesuffix("_")


class Section:
    """A dictionary with fixed keys, which are the attributes of a subclass."""

    by_name: ClassVar[dict[str, Key[Any]]]

    def __init_subclass__(cls) -> None:
        cls.by_name = {key.name: key for key in vars(cls).values() if isinstance(key, Key)}

    @classmethod
    def reference(cls) -> Schema:
        """Return the schema that refers to this section."""
        return {"$ref": f"#/definitions/{cls.__name__}"}


def either(*schemas: Schema) -> Schema:
    """Return the schema for alternatives."""
    return {"anyOf": list(schemas)}


def one_or_many(schema: Schema) -> Schema:
    """Return the schema for a list, or for its only element."""
    return either(schema, {"type": "array", "items": schema})


def in_any_case(words: Iterable[str]) -> Schema:
    """Return the schema for some words in upper or lower case. JSON Schema's patterns have no flag for that."""
    patterns = ["".join(f"[{letter}{letter.upper()}]" for letter in word) for word in words]
    return {"type": "string", "pattern": f"^({'|'.join(patterns)})$"}


def in_context(noun: str, *schemas: Schema) -> ValueType[Any]:
    """Return a type whose reader needs other keys, so that the parser supplies it."""
    return ValueType(noun, schemas[0] if len(schemas) == 1 else either(*schemas), lambda given, _place: given)


def by_name(schema: Schema) -> ValueType[Any]:
    """Return the type of a dictionary whose keys are the user's names."""
    return in_context("dictionary", {"type": "object", "additionalProperties": schema})


def integer(least: int, most: int) -> ValueType[int]:
    """Return the type of a number in a range."""
    schema = {"type": ["integer", "string"], "minimum": least, "maximum": most, "pattern": "^[0-9]+$"}
    return ValueType(f"{least} to {most}", schema, lambda given, place: number(given, least, most, place))


def choice(*words: str) -> ValueType[str]:
    """Return the type of one of a few words."""
    noun = ", ".join(f"`{word}`" for word in words)
    return ValueType(noun, {"enum": list(words)}, lambda given, place: values.choice(given, words, place))


NULL: Schema = {"type": "null"}
IP: Schema = {"type": "string", "pattern": "^[0-9A-Fa-f]*[.:][0-9A-Fa-f.:]*(/.*)?$"}

STRING = ValueType("string", {"type": ["string", "integer"]}, text)
BOOLEAN = ValueType(
    "Boolean", either({"type": "boolean"}, {"type": "integer", "minimum": 0, "maximum": 1}, in_any_case(BOOLEANS)), flag
)
DICTIONARY = ValueType("dictionary", {"type": "object"}, mapping)
NAME = ValueType("name", {**STRING.schema, "pattern": f"^{values.NAME_PATTERN.pattern}$"}, values.name)
NAMES = ValueType("names", one_or_many(STRING.schema), values.sorted_names)
CHASSIS_NAMES = ValueType("names", NAMES.schema, values.chassis_names)
DNS_NAMES = ValueType("DNS names", NAMES.schema, values.dns_names)
DOMAIN = ValueType("DNS name", STRING.schema, values.domain)
MAC = ValueType("MAC address", {"type": "string"}, values.mac)
ADDRESSES = ValueType("one address per IP version", one_or_many(IP), values.addresses)
SERVERS = ValueType("addresses", one_or_many(IP), values.servers)
CIDRS = in_context("CIDRs", one_or_many(IP))
RANGES = ValueType("ranges, addresses or CIDRs", one_or_many({"type": "string"}), values.ranges)
PORTS = ValueType(
    "ports or ranges",
    one_or_many({"type": ["integer", "string"], "minimum": 0, "maximum": 65535, "pattern": r"^[-0-9:,\s]+$"}),
    values.ports,
)
VLAN = integer(1, 4094)
MTU = integer(576, 65000)
