# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the bytes of a file into a document, as people save it: for the option `src` and the lookup `document`. Pure."""

from __future__ import annotations

import json
from typing import Any

from ...._base.errors import InvalidValue
from ...._base.repeated_keys import RepeatedKey


def decoded(data: bytes, file: str) -> str:
    """Return the text of a file in UTF-8, UTF-16 or UTF-32, without its byte order mark.

    :param file: how messages begin.
    """
    try:
        return data.decode(json.detect_encoding(data))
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
    except InvalidValue as e:
        e.add_context(file)
        raise
    except ValueError as e:
        raise InvalidValue(f"{file} is neither YAML nor JSON: {e}") from e
    except Exception as e:  # errors of yaml, whose class exists only if yaml is installed
        raise InvalidValue(f"{file} is not YAML: {' '.join(str(e).split())}") from e
