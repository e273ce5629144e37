# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A document is the same however an editor has saved it."""

from __future__ import annotations

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.load import decoded, parsed_yaml

TEXT = "# Zürich\nlogical_switches:\n  - name: Zürich\n    note: |\n      one\n      two\n"


@pytest.mark.parametrize("encoding", ["utf-8", "utf-16-le", "utf-16-be", "utf-32-le", "utf-32-be"])
@pytest.mark.parametrize("mark", ["", "\ufeff"], ids=["plain", "marked"])
@pytest.mark.parametrize("newline", ["\n", "\r\n"], ids=["lf", "crlf"])
def test_saved_file(encoding: str, mark: str, newline: str) -> None:
    data = (mark + TEXT.replace("\n", newline)).encode(encoding)
    document = parsed_yaml(decoded(data, "shop.yml"), "shop.yml")
    assert document == {"logical_switches": [{"name": "Zürich", "note": "one\ntwo\n"}]}


@pytest.mark.parametrize(
    "data", [b"a:\n  b: Z\xfcrich", "a:\n  b: c".encode("utf-16")[:-1]], ids=["latin-1", "truncated-utf-16"]
)
def test_bad_bytes(data: bytes) -> None:
    with pytest.raises(InvalidValue, match=r"^shop.yml is not UTF-8 \(line 2\); save it as UTF-8$"):
        decoded(data, "shop.yml")


def _alias_chain(length: int) -> str:
    return "- &a0 []\n" + "".join(f"- &a{number + 1} [*a{number}]\n" for number in range(length))


TOO_DEEP = "more than 100 dictionaries or lists inside each other"
EXCESSIVE = {
    "block lists": ("- " * 100_000 + "x", TOO_DEEP),
    "flow lists": ("[\n" * 100_000, TOO_DEEP),
    "flow dictionaries": ("{a:\n " * 100_000, TOO_DEEP),
    "keys": ("? " * 100_000 + "x", TOO_DEEP),
    "chain of aliases": (_alias_chain(500), TOO_DEEP),
    "alias of itself": ("&a [*a]", "aliases"),
    "aliases of a long text": (f"- &a {'x' * 200_000}\n" + "- {note: *a}\n" * 10_000, "aliases"),
    "aliases of a long key": (f"- &a\n  ? {'x' * 200_000}\n  : 1\n" + "- {<<: *a}\n" * 10_000, "aliases"),
}


@pytest.mark.parametrize("case", EXCESSIVE)
def test_excessive_document(case: str) -> None:
    text, words = EXCESSIVE[case]
    with pytest.raises(InvalidValue, match=f"^shop.yml: .*{words}"):
        parsed_yaml(text, "shop.yml")


def test_many_rows_can_share_an_ordinary_text() -> None:
    text = f"- &a {'x' * 1000}\n" + "- {note: *a}\n" * 10_000
    assert len(parsed_yaml(text, "shop.yml")) == 10_001
