# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Do what a page of the documentation says, and compare the output with the page.

    python tutorial.py PAGE INVENTORY...

Blocks of YAML with a name in their first line are files, except the inventory. Blocks of shell run in order. The lines
of a block of text must be in the output of the commands before it; "..." stands for any text.
"""

from __future__ import annotations

import re
import subprocess
import sys
import tempfile
from pathlib import Path

BLOCK = re.compile(r"^```(\w+)\n(.*?)^```$", re.DOTALL | re.MULTILINE)


def main() -> int:
    page, *inventories = sys.argv[1:]
    options = " ".join(f"--inventory={path}" for path in inventories)
    output = ""
    with tempfile.TemporaryDirectory() as directory:
        for kind, text in BLOCK.findall(Path(page).read_text(encoding="utf-8")):
            named = re.match(r"# (\w+\.yml)\n", text)
            if kind == "yaml" and named:
                Path(directory, named[1]).write_text(text, encoding="utf-8")
            elif kind == "sh":
                print(text, flush=True)
                command = ["bash", "-ec", text.replace("-i inventory.yml", options)]
                done = subprocess.run(
                    command, cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False
                )
                output = done.stdout
                print(output, flush=True)
                if done.returncode:
                    return 1
            elif kind == "text":
                missing = [
                    line
                    for line in text.splitlines()
                    if not re.search(r"\s+".join(map(_pattern, line.split())), output)
                ]
                if missing:
                    print(f"{page}: the output lacks {missing}")
                    return 1
    return 0


def _pattern(word: str) -> str:
    return re.escape(word).replace(r"\.\.\.", r".*")


if __name__ == "__main__":
    sys.exit(main())
