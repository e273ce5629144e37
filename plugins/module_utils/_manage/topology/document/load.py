# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the bytes of a file into a document, as people save it: for the option `src` and the lookup `document`. Pure."""

from __future__ import annotations

import codecs
import re
from typing import Any

from ...._base.errors import InvalidValue
from ...._base.repeated_keys import RepeatedKey

# Byte order marks, with which Windows begins files. The longer ones come first, since one begins like another.
_MARKS = (
    (codecs.BOM_UTF32_LE, "utf-32"),
    (codecs.BOM_UTF32_BE, "utf-32"),
    (codecs.BOM_UTF16_LE, "utf-16"),
    (codecs.BOM_UTF16_BE, "utf-16"),
)

# What people paste or type into a document, and neither YAML nor JSON accepts.
_FOREIGN = (
    (re.compile(r"^\s*(```|~~~)"), "a Markdown code fence; remove the line"),
    (re.compile(r"^\s*//"), "a comment with //; remove it"),
    (
        re.compile(r"^[^#]*?[\u00a0\u2000-\u200b\u202f\u3000\ufeff]"),
        "a no-break space or a similar character; replace it by a space",
    ),
    (re.compile(r"^ *\t"), "a tab; replace it by spaces"),
)


def decoded(data: bytes, file: str) -> str:
    """Return the text of a file.

    :param file: how messages begin.
    """
    encoding = next((encoding for mark, encoding in _MARKS if data.startswith(mark)), "utf-8-sig")
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as e:
        line = data[: e.start].count(b"\n") + 1
        raise InvalidValue(f"{file} is not UTF-8 (line {line})", remedy="save it as UTF-8") from e


def parsed_yaml(text: str, file: str) -> Any:
    """Return the value of a YAML text."""
    from .yaml import yaml_load

    try:
        return yaml_load(text)
    except RepeatedKey as e:
        raise InvalidValue(f"{file}: {e}") from e
    except ValueError as e:
        raise InvalidValue(f"{file} is neither YAML nor JSON: {_cause(text)}{e}") from e
    except Exception as e:  # errors of yaml, whose class exists only if yaml is installed
        raise InvalidValue(f"{file} is not YAML: {_cause(text)}{' '.join(str(e).split())}") from e


def _cause(text: str) -> str:
    """Return the line and the character that a parser of YAML complains about, often at another place."""
    for number, line in enumerate(text.splitlines(), 1):
        for pattern, what in _FOREIGN:
            if pattern.match(line):
                return f"line {number} has {what}. "
    return ""
