# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and change `excludepkgs` in the main section of dnf.conf. dnf 4 has no drop-in files."""

from __future__ import annotations

import os
import re
import stat
from collections.abc import Sequence
from typing import NamedTuple

from ..installation import files
from ..installation.model import ListedFile

PATH = "/etc/dnf/dnf.conf"
_MAIN = re.compile(r"^\[main\].*\n((?:(?!\[).*\n)*)", re.MULTILINE)
_OPTION = re.compile(r"^excludepkgs[ \t]*=(.*\n(?:[ \t]+\S.*\n)*)", re.MULTILINE)  # indented lines continue the value


class _Settings(NamedTuple):
    """The patterns in the option, and the text around it."""

    before: str
    patterns: list[str]
    after: str


def read() -> list[str]:
    """Return the excluded names and wildcards."""
    return _parse().patterns


def write(patterns: Sequence[str]) -> None:
    """Replace the option, and keep the rest of the file."""
    settings = _parse()
    option = f"excludepkgs={','.join(patterns)}\n" if patterns else ""
    file = ListedFile(os.path.realpath(PATH))
    if os.path.exists(PATH):
        file = file._replace(mode=stat.S_IMODE(os.stat(PATH).st_mode))  # it can contain the password of a proxy
    files.write(file, os.fsencode(settings.before + option + settings.after))


def _parse() -> _Settings:
    text = ""
    if os.path.exists(PATH):
        text = os.fsdecode(files.content_of(os.path.realpath(PATH)))
    if text and not text.endswith("\n"):
        text += "\n"
    main = _MAIN.search(text)
    if not main:
        return _Settings(f"{text}[main]\n", [], "")
    options = list(_OPTION.finditer(text, main.start(1), main.end(1)))
    if not options:
        return _Settings(text[: main.start(1)], [], text[main.start(1) :])
    last = options[-1]  # dnf ignores the others
    return _Settings(text[: last.start()], last[1].replace(",", " ").split(), text[last.end() :])
