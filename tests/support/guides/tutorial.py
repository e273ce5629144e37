# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Do what a page of the documentation says, and compare the output with the page.

    python tutorial.py PAGE [FURTHER_PAGE]

A block that begins with "# NAME" is a file, and one with "# at the end of NAME" extends it. Each line of a shell block
is a command, which must succeed unless it ends with "# fails". The lines of a string block must be in the output of the
shell block before it; "..." stands for any text. "~/" is a temporary directory. The further page
runs before the last block, which cleans up.
"""

from __future__ import annotations

import os
import re
import shlex
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path
from typing import NamedTuple

_BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.DOTALL | re.MULTILINE)
_FILE = re.compile(r"# (?P<extends>at the end of )?(?P<name>\S+)\n(?P<content>.*)", re.DOTALL)
_GIT_USER = {
    "GIT_AUTHOR_NAME": "reader",
    "GIT_AUTHOR_EMAIL": "reader@example.org",
    "GIT_COMMITTER_NAME": "reader",
    "GIT_COMMITTER_EMAIL": "reader@example.org",
}


class Block(NamedTuple):
    """A fenced block of a page."""

    language: str
    text: str


class File(NamedTuple):
    """What a block writes into a file."""

    name: str
    content: str
    extends: bool


def blocks_of(page: Path) -> list[Block]:
    """Return the blocks of a page in their order."""
    return [Block(language, text) for language, text in _BLOCK.findall(page.read_text(encoding="utf-8"))]


def file_of(block: Block) -> File | None:
    """Return the file that a block writes, if it names one."""
    match = _FILE.fullmatch(block.text)
    if not match:
        return None
    return File(match["name"], match["content"], extends=bool(match["extends"]))


def missing_lines(expected: str, output: str) -> list[str]:
    """Return the lines that the output lacks. The amount of white space does not count."""
    missing = []
    for line in expected.splitlines():
        pattern = r"\s+".join(map(re.escape, line.split())).replace(r"\.\.\.", ".*")
        if not re.search(pattern, output):
            missing.append(line)
    return missing


class Shell:
    """Runs commands one by one, and keeps the working directory and the exported variables between them."""

    def __init__(self, home: Path) -> None:
        self._home = home
        self._variables = home / "variables"
        self._variables.touch()

    def run(self, command: str, standard_input: str = "") -> str:
        """Print and return the output of a command. Exit if its status is not the one that the page says."""
        print(f"$ {command}", flush=True)
        variables = shlex.quote(str(self._variables))
        script = [
            f'source {variables}; cd "$PWD"',
            command.replace("~/", f"{self._home}/"),
            f"status=$?; export -p >{variables}; exit $status",
        ]
        done = subprocess.run(
            ["bash", "-c", "\n".join(script)],
            env=os.environ | _GIT_USER,
            input=standard_input,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
            check=False,
        )
        print(done.stdout, flush=True)
        has_failed = done.returncode != 0
        if has_failed != command.endswith("# fails"):
            sys.exit(f"unexpected exit status {done.returncode} of: {command}")
        return done.stdout

    def write(self, file: File) -> None:
        """Write a file, whose directory must exist."""
        redirection = ">>" if file.extends else ">"
        self.run(f"cat {redirection} {shlex.quote(file.name)}", file.content)


def follow(page: Path, shell: Shell, further_pages: Sequence[Path] = ()) -> None:
    """Follow a page to its end, and then exit with all lines of output that differ."""
    output = ""
    missing = []
    blocks = blocks_of(page)
    blocks[-1:-1] = [block for further in further_pages for block in blocks_of(further)]
    for block in blocks:
        file = file_of(block)
        if file:
            shell.write(file)
        elif block.language == "sh":
            output = "".join(map(shell.run, block.text.splitlines()))
        elif block.language == "text":
            missing += missing_lines(block.text, output)
        else:
            sys.exit(f"{page}: this block names no file:\n{block.text}")
    if missing:
        sys.exit("\n".join([f"{page}: the output lacks these lines:", *missing]))


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        follow(Path(sys.argv[1]), Shell(Path(directory)), [*map(Path, sys.argv[2:])])
