# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Generate the files that follow from the declared codes of warnings. `tools/warning-codes` writes them."""

from __future__ import annotations

from pathlib import Path

import yaml
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

DECLARATION = ROOT / "docs/reference/warnings.yml"
PAGE = ROOT / "docs/reference/warnings.md"
SOURCE = ROOT / "plugins/module_utils/_base/codes.py"
SECTIONS = yaml.safe_load(DECLARATION.read_text())
DECLARED = [code for section in SECTIONS for code in section["codes"]]
LEVELS = {code: entry["level"] for section in SECTIONS for code, entry in section["codes"].items()}
_MARK = "<!-- tools/warning-codes generates the rest of this page. -->\n"


def reference_page() -> str:
    lines = [PAGE.read_text().partition(_MARK)[0] + _MARK]
    for section in SECTIONS:
        lines += [f"## {section['title']}", ""]
        if "note" in section:
            lines += [section["note"], ""]
        lines += ["| code | level | meaning |", "| --- | --- | --- |"]
        lines += [f"| `{code}` | {entry['level']} | {entry['meaning']} |" for code, entry in section["codes"].items()]
        lines.append("")
    return "\n".join(lines)


def source() -> str:
    """Return the lists of codes that modules and actions need. Health problems would only enlarge each module."""
    lists: dict[str, list[str]] = {"INFORM": [], "STOP": [], "ERROR": [], "REPEAT": []}
    for section in SECTIONS:
        if not section.get("acceptable", True):
            continue
        for code, entry in section["codes"].items():
            lists[entry["level"].upper()].append(code)
            if entry.get("repeat"):
                lists["REPEAT"].append(code)
    license_lines = Path(__file__).read_text().splitlines()[:3]
    lines = [
        *license_lines,
        '"""The codes of warnings, by their entries in warnings.yml. tools/warning-codes generates this file."""',
        "",
        "from __future__ import annotations",
    ]
    for name, codes in lists.items():
        lines += ["", f"{name} = [", *(f'    "{code}",' for code in sorted(codes)), "]"]
    return "\n".join(lines) + "\n"


def generated_files() -> dict[Path, str]:
    return {PAGE: reference_page(), SOURCE: source()}


if __name__ == "__main__":
    for path, content in generated_files().items():
        path.write_text(content)
