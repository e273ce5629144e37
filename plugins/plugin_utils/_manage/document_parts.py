# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Join the files of a directory on the control node into one document."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import InvalidValue
from ansible_collections.northbound.ovn.plugins.module_utils._manage.rows.typed import WrittenFloat, WrittenInt, kind_of
from ansible_collections.northbound.ovn.plugins.module_utils._manage.topology.document.load import parsed_yaml

_ENDINGS = (".yml", ".yaml", ".json")
_IGNORED = (".md", ".txt", ".orig", ".bak", "~")


def joined(path: Path, text: Callable[[Path], str]) -> dict[str, Any]:
    """Return the document of a file, or of the files in a directory.

    :param text: returns the content of a file, or the output of a template.
    """
    if not path.exists():
        raise InvalidValue(f"{path} does not exist on the control node", remedy="create it, or check the spelling")
    files = sorted(filter(_is_part, path.iterdir())) if path.is_dir() else [path]
    if not files:
        raise InvalidValue(
            f"{path} has no files that end in .yml, .yaml or .json, with or without .j2", remedy="add one"
        )
    document: dict[str, Any] = {}
    for file in files:
        _add(document, _part(file, text), f"{file}: ")
    return document


def is_ignored(name: str) -> bool:
    """Whether a file in the directory of a document is hidden, a note or a backup."""
    return name.startswith(".") or name.endswith(_IGNORED)


def _is_part(path: Path) -> bool:
    """Whether a file is a part of the document.

    Skipping one with a wrong name would remove its rows, so that is an error.
    """
    if is_ignored(path.name):
        return False
    if path.is_dir() or not path.name.removesuffix(".j2").endswith(_ENDINGS):
        raise InvalidValue(
            f"{path} is not a file that ends in .yml, .yaml or .json, with or without .j2",
            remedy="rename it, or move it out of the directory",
        )
    return True


def _part(file: Path, text: Callable[[Path], str]) -> dict[str, Any]:
    part = parsed_yaml(text(file), str(file))
    if part is None:
        raise InvalidValue(f"{file} is empty", remedy="restore its content, or write {} if it has no rows")
    if not isinstance(part, dict):
        raise InvalidValue(f"{file} must contain a dictionary of tables, such as logical_switches, not {kind_of(part)}")
    for table, rows in part.items():
        if rows is None:
            raise InvalidValue(f"{file}: {table} has no value", remedy="restore its rows, or write [] if it has none")
    return dict(_plain(part))


def _plain(value: Any) -> Any:
    """Return a value that Ansible can pass to a module.

    What only YAML takes for a number, such as 52:54:00:12:34:56, is the text that was written.
    """
    if isinstance(value, dict):
        return {_plain(key): _plain(item) for key, item in value.items()}
    if isinstance(value, list):
        return [_plain(item) for item in value]
    return str(value) if isinstance(value, (WrittenInt, WrittenFloat)) else value


def _add(whole: dict[str, Any], part: dict[str, Any], place: str) -> None:
    for key, value in part.items():
        known = whole.setdefault(key, value)
        if known is value:
            continue
        if isinstance(known, list) and isinstance(value, list):
            known.extend(value)
        elif isinstance(known, dict) and isinstance(value, dict):
            _add(known, value, f"{place}{key}.")
        elif known != value:
            raise InvalidValue(
                f"{place}{key} has another value in an earlier file of the directory", remedy="remove one of them"
            )
