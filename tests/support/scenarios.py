# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Print the scenarios that the changes since a commit concern, and the reasons on standard error.

`tools/test since COMMIT` calls it.

A scenario uses the files of its directory, and each file that a used one imports or names. A change that this does not
explain concerns all scenarios.
"""

from __future__ import annotations

import ast
import re
import subprocess
import sys
from collections.abc import Iterable, Iterator
from pathlib import Path, PurePosixPath
from typing import Any

import yaml

_PRODUCT = ("plugins/", "roles/", "playbooks/")
_SHARED = "molecule/resources"
_INVENTORY = f"{_SHARED}/inventory.yml"
_SETTINGS = ".config/molecule/config.yml"
_PLANS = "plugins/plugin_utils/_task/plan.py"
# These files only matter to a scenario that names them.
_PASSIVE = re.compile(
    r"(docs|examples|extensions|changelogs|LICENSES|\.github|\.ci|molecule/demo|tests(?!/requirements))/|.*\.md$|COPYING|pyproject.toml|\.\w+-?lint$"
)
# The playbook deploy names these roles, but only runs them with this group or variable. Each other role counts as
# running.
OPTIONAL = {
    "ovn_bgp": "ovn_bgp_as",
    "ovn_ipsec": "ovn_ipsec",
    "ovn_kubernetes": "ovn_kubernetes",
    "ovn_relay": "ovn_sb_relay",
    "ovn_vtep": "ovn_vtep",
}


def _yaml_texts(data: Any, key: str = "") -> Iterator[str]:
    """Yield the keys and values, without task names and descriptions."""
    if isinstance(data, dict):
        for name, value in data.items():
            yield name if name != "apply" else ""  # a keyword of Ansible, not the playbook
            yield from _yaml_texts(value, name)
    elif isinstance(data, list):
        for value in data:
            yield from _yaml_texts(value, key)
    elif key == "lab_suite":
        yield f"{data}/image"  # as in tools/images
    elif key.endswith("import_playbook"):
        yield data.replace("northbound.ovn.", "playbooks/")
    elif data and key != "description" and not (key == "name" and re.match(r"[A-Z]\w* ", data)):
        yield data


def _python_texts(file: str, code: str) -> Iterator[str]:
    """Yield the imports as paths, and the strings without docstrings.

    Of a plugin, also omit messages and documentation.
    """
    nodes = list(ast.walk(ast.parse(code)))
    docstrings = {node.value for node in nodes if isinstance(node, ast.Expr)}
    for node in nodes:
        if isinstance(node, (ast.Import, ast.ImportFrom)):
            level, module = getattr(node, "level", 0), getattr(node, "module", None) or ""
            base = PurePosixPath(file).parents[level - 1].parts if level else ()
            for alias in node.names:
                parts = [
                    *base,
                    *f"{module}.{alias.name}".strip(".").removeprefix("ansible_collections.northbound.ovn.").split("."),
                ]
                yield from (
                    "/".join(parts[:end]) + ending
                    for end in range(1, len(parts) + 1)
                    for ending in (".py", "/__init__.py")
                )
        elif isinstance(node, ast.Constant) and isinstance(node.value, str) and node not in docstrings:
            yield from (
                f"plugins/{name.replace('.', '/')}.py"
                for name in re.findall(r"\b(?:module_utils|plugin_utils|modules)\.[\w.]+", node.value)
            )
            if " " not in node.value or not file.startswith("plugins/"):
                yield node.value


class Tree:
    """The files of a checkout, and their references to each other."""

    def __init__(self, root: Path) -> None:
        self._root = root
        self.files = {
            file for file in self._git("ls-files", "-z", "-co", "--exclude-standard") if (root / file).is_file()
        }
        self.scenarios = sorted(path.parent.name for path in root.glob("molecule/*/molecule.yml"))
        self._below: dict[str, set[str]] = {}
        for file in self.files:
            for directory in PurePosixPath(file).parents if not file.endswith(".md") else ():
                self._below.setdefault(str(directory), set()).add(file)
        self._plans = dict(re.findall(r'^ +"(\w+)": "(\w+)",$', (root / _PLANS).read_text(), re.MULTILINE))
        self._redirects = {
            name: entry["redirect"].split(".")[-1]
            for name, entry in self._yaml("meta/runtime.yml")["plugin_routing"]["modules"].items()
        }
        # The default lists of checks are nodes of their own, since most scenarios replace them.
        shared = self._yaml(_INVENTORY)
        lists = {
            name: shared["lab"]["vars"].pop(name) for name in [*shared["lab"]["vars"]] if name.startswith("lab_verify")
        }
        self._lists = {name: f"{_INVENTORY}#{name}" for name in lists}
        self._references = {
            self._lists[name]: self._named(_INVENTORY, _yaml_texts(value)) for name, value in lists.items()
        }
        self._references[_INVENTORY] = self._named(_INVENTORY, _yaml_texts(shared))

    def _git(self, *arguments: str) -> list[str]:
        return subprocess.run(
            ["git", *arguments], cwd=self._root, stdout=subprocess.PIPE, text=True, check=True
        ).stdout.split("\0")[:-1]

    def _yaml(self, file: str) -> Any:
        return yaml.load((self._root / file).read_text(), yaml.CBaseLoader) or {}

    def _texts(self, file: str) -> list[str]:
        text = (self._root / file).read_text(errors="replace")
        try:
            if file.endswith(".yml"):
                return list(_yaml_texts(list(yaml.load_all(text, yaml.CBaseLoader))))
            if file.endswith(".py"):
                return list(_python_texts(file, text))
        except (SyntaxError, yaml.YAMLError):
            pass  # each word counts then
        return [re.sub(r"\]\(.*?\)", "", text) if file.endswith(".md") else text]  # a link runs nothing

    def _called(self, name: str, with_playbooks: bool) -> set[str]:
        """Return the files behind `northbound.ovn.NAME`."""
        name = self._redirects.get(name, name)
        files = {f"plugins/{kind}/{name}.py" for kind in ("modules", "action", "filter", "inventory", "lookup", "test")}
        if name in self._plans:
            files |= {"plugins/filter/plans.py", _PLANS, f"plugins/plugin_utils/_task/plans/{self._plans[name]}.py"}
        return (
            files | self._below.get(f"roles/{name}", set()) | ({f"playbooks/{name}.yml"} if with_playbooks else set())
        )

    def _named(self, file: str, texts: Iterable[str]) -> set[str]:
        """Return what the texts of a file can mean."""
        values = set(texts)
        text = "\n".join(values)
        words = set(re.findall(r"\w+", text))
        is_lab = not file.startswith(_PRODUCT)  # the product names playbooks and guides only in its messages
        found = {one for name in set(re.findall(r"northbound\.ovn\.(\w+)", text)) for one in self._called(name, is_lab)}
        computed = (
            words
            if re.search(r"northbound\.ovn\.[{'\"]", text)
            else values & self._plans.keys()
            if "northbound.ovn.plan" in values
            else ()
        )
        found.update(one for name in computed for one in self._called(name, is_lab))

        places = [*PurePosixPath(file).parents, *([PurePosixPath(_SHARED)] if is_lab else [])]
        for path in set(re.findall(r"[\w@./-]*[./][\w@./-]*(?![\w@./{-])", text)):
            path = re.sub(r"^(\.*/)+", "", path).rstrip("/.")
            for candidate in (str(place / path) for place in places) if path else ():
                found |= {candidate, f"{candidate}.yml"}
                # of packed plugins, only the imported ones run
                if "/" in path and not candidate.startswith("plugins/"):
                    found |= self._below.get(candidate, set())

        if file.startswith("molecule/"):  # loops and programs complete single words
            for word in {word for value in values for word in re.findall(r"(?:^|['\"])(\w+)(?=$|['\"]| -)", value)}:
                found |= {
                    f"playbooks/{word}.yml",
                    f"{_SHARED}/verify/{word}.yml",
                    f"plugins/modules/{word}.py",
                } | self._below.get(f"roles/{word}", set())
        for role, word in OPTIONAL.items():
            if file == "playbooks/deploy.yml":
                found -= self._below.get(f"roles/{role}", set())
            elif is_lab and word in words:
                found |= self._below.get(f"roles/{role}", set())
        found &= self.files
        return (
            found | {self._lists[name] for name in words & self._lists.keys()}
            if is_lab
            else {one for one in found if one.startswith(_PRODUCT)}
        )

    def _reach(self, files: Iterable[str], without: Iterable[str] = ()) -> set[str]:
        found, waiting = set(without), list(files)
        while waiting:
            file = waiting.pop()
            if file not in found:
                found.add(file)
                if file not in self._references:
                    self._references[file] = (
                        self._named(file, self._texts(file)) if not file.startswith("tools/") else set()
                    )
                waiting += self._references[file]
        return found & self.files

    def used_by(self, scenario: str) -> set[str]:
        """Return the files that a scenario can run or read."""
        own = f"molecule/{scenario}"
        steps = {
            **self._yaml(_SETTINGS)["ansible"]["playbooks"],
            **self._yaml(f"{own}/molecule.yml").get("ansible", {}).get("playbooks", {}),
        }
        replaced = (
            self._yaml(f"{own}/inventory.yml").get("lab", {}).get("vars", {})
            if f"{own}/inventory.yml" in self.files
            else {}
        )
        shared = {
            file for file in self._below[_SHARED] if not re.match(rf"{_SHARED}/(playbooks|tasks|verify|streams)/", file)
        }
        start = self._below[own] | shared | self._named(f"{own}/molecule.yml", steps.values())
        return self._reach(start, [node for name, node in self._lists.items() if name in replaced])

    def changed_since(self, commit: str) -> list[str]:
        """Return the files that differ from a commit, also uncommitted, new and removed ones."""
        differing = self._git("diff", "-z", "--name-only", "--no-renames", "--end-of-options", commit, "--")
        return sorted({*differing, *self._git("ls-files", "-z", "-o", "--exclude-standard")})

    def concerned(self, changed: Iterable[str]) -> dict[str, list[str]]:
        """Return the scenarios that each file concerns."""
        used = {scenario: self.used_by(scenario) for scenario in self.scenarios}
        public = self._reach(
            file
            for file in self.files
            if re.fullmatch(r"plugins/(modules|action|filter|inventory|lookup|test)/.*|playbooks/\w+\.yml", file)
        )
        result = {}
        for file in changed:
            users = [scenario for scenario in self.scenarios if file in used[scenario]]
            is_explained = _PASSIVE.match(file) or (
                file.startswith((*_PRODUCT, "molecule/")) and (users or file in public)
            )
            result[file] = users if is_explained else self.scenarios
        return result


def main(commit: str) -> None:
    tree = Tree(Path.cwd())
    try:
        concerned = tree.concerned(tree.changed_since(commit))
    except subprocess.CalledProcessError:
        sys.exit(f"tools/test: {commit} is not a commit of this checkout; name one of `git log`, or a branch")
    for file, scenarios in concerned.items():
        if not scenarios and not _PASSIVE.match(file):
            print(f"No scenario uses {file}.", file=sys.stderr)
    for scenario in tree.scenarios:
        files = sorted(
            (file for file in concerned if scenario in concerned[file]), key=lambda file: len(concerned[file])
        )
        if files:
            print(f"{scenario}: {files[0]}" + (f" and {len(files) - 1} more" if files[1:] else ""), file=sys.stderr)
            print(scenario)


if __name__ == "__main__":
    main(sys.argv[1])
