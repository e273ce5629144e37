# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Texts name existing variables, options, modules, playbooks, files and commands, and the changelog lists every role,
module and plugin.
"""

from __future__ import annotations

import ast
import re
from collections.abc import Iterable, Iterator
from functools import cache
from pathlib import Path
from typing import Any

import ansible
import jinja2
import pytest
import yaml
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.keys import Section
from ansible_collections.northbound.ovn.plugins.plugin_utils._diagnose.health.thresholds import Thresholds
from ansible_collections.northbound.ovn.plugins.plugin_utils._task import plan
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.project.sources import AnyTagLoader, load_yaml, python_nodes

# The parts of the collection that the changelog lists, with the files that document them.
KINDS = {
    "modules": "plugins/modules/[a-z]*.py",
    "filter": "plugins/filter/[a-z]*.py",
    "inventory": "plugins/inventory/[a-z]*.py",
    "lookup": "plugins/lookup/[a-z]*.py",
    "test": "plugins/test/[a-z]*.yml",
    "role": "roles/*/meta/argument_specs.yml",
}
MARKDOWN = ("*.md", "docs/**/*.md", "roles/*/README.md", "examples/*/README.md", "molecule/README.md")
CODE = (
    "roles/**/*.yml",
    "roles/**/*.j2",
    "playbooks/**/*.yml",
    "plugins/**/*.py",
    "plugins/**/*.yml",
    "examples/**/*.yml",
)
PLUGINS = (
    *(pattern for kind, pattern in KINDS.items() if kind != "role"),
    "extensions/eda/plugins/*/*.py",
    "extensions/eda/rulebooks/*",
    "playbooks/*.yml",
    "roles/*",
)
TEXTS = (*MARKDOWN, *CODE, "changelogs/fragments/*.yml")
# Names of other programs: Ansible, OVN, Open vSwitch, Linux, Prometheus and Incus.
FOREIGN = {
    "bfd_status",
    "cni_network_config",
    "enable_ovn_sb_db_relay",
    "group_vars",
    "host_vars",
    "private_role_vars",
    "incus_acl",
    "node_exporter",
    "rule_files",
    "shop_web",
    "vport_stt",
    "web_ip4",
}
FOREIGN |= {"primary_ip4", "shop_sg_web", "shop_uplink"}  # a variable of NetBox, and rows of an example
NEW_VARIABLES = {"ovn_controller_watchdog"}  # which docs/development/change-a-role.md shows how to add
REMOVED_VARIABLES = {"ovn_production"}  # which the porting notes name
# The sockets of the interconnection databases.
SOCKETS = {"ovn_ic_nb_db", "ovn_ic_sb_db"}
# Files of other programs: the settings for OpenStack, and the names that Incus reads.
CLIENT_FILES = {
    "/etc/ovn/openstack",
    "/etc/ovn/taken-over",
    "/etc/ovn/ovn-central",
    "/etc/ovn/cert_host",
    "/etc/ovn/key_host",
}
# Keys whose strings are Jinja expressions without braces.
CONDITIONS = {"when", "that", "until", "changed_when", "failed_when"}


def _texts(*patterns: str) -> dict[str, str]:
    paths = sorted({path for pattern in patterns for path in ROOT.glob(pattern) if path.is_file()})
    return {str(path.relative_to(ROOT)): path.read_text() for path in paths}


def _unknown(pattern: str, known: Iterable[str], *files: str) -> dict[str, str]:
    """Return the unknown names that a pattern finds, each with its file.

    A name that ends in `_` is a prefix of others.
    """
    names = set(known)
    found = {name: file for file, text in _texts(*files).items() for name in re.findall(pattern, text, re.MULTILINE)}
    return {
        name: file
        for name, file in found.items()
        if name not in names and not (name.endswith("_") and any(other.startswith(name) for other in names))
    }


def _strings(data: Any, key: str = "") -> Iterator[tuple[str, str]]:
    """Return every string and key of a YAML file, each with its key."""
    if isinstance(data, dict):
        for name, value in data.items():
            yield "", str(name)
            yield from _strings(value, str(name))
    elif isinstance(data, list):
        for value in data:
            yield from _strings(value, key)
    elif isinstance(data, str):
        yield key, data


@cache
def _python_words() -> frozenset[str]:
    """Return the strings in the code of plugins and programs that consist of one word."""
    nodes = [
        node for text in _texts("plugins/**/*.py", "roles/*/files/**/*.py").values() for node in python_nodes(text)
    ]
    return frozenset(
        node.value
        for node in nodes
        if isinstance(node, ast.Constant) and isinstance(node.value, str) and node.value.isidentifier()
    )


@cache
def _yaml_words() -> frozenset[str]:
    """Return the names that Ansible uses in roles and playbooks: keys, values of one word, and names in expressions.

    Sentences do not count.
    """
    words: set[str] = set()
    expressions = [*_texts("roles/**/*.j2").values()]
    for file, text in _texts("roles/**/*.yml", "playbooks/**/*.yml", "examples/awx/*.yml").items():
        if not file.endswith("argument_specs.yml"):
            for key, value in _strings(load_yaml(text)):
                words |= set(re.split(r"[:,!&]+", value)) if re.fullmatch(r"[\w:,!&]+", value) else set()
                expressions.append(f"{{{{ {value} }}}}" if key in CONDITIONS and "{{" not in value else value)
    for expression in expressions:
        tree = jinja2.Environment().parse(expression)
        words |= {node.name for node in tree.find_all(jinja2.nodes.Name)}
        words |= {str(node.value) for node in tree.find_all(jinja2.nodes.Const)}
    return frozenset(words)


@cache
def _options() -> dict[str, frozenset[str]]:
    """Return the options of every module with those of its fragments, and all words that its documentation explains."""
    documents = {}
    for file, text in _texts("plugins/modules/[a-z]*.py", "plugins/doc_fragments/*.py", "plugins/filter/*.py").items():
        for node in python_nodes(text):
            if (
                isinstance(node, ast.Assign)
                and isinstance(node.targets[0], ast.Name)
                and isinstance(node.value, ast.Constant)
            ):
                documents[Path(file).stem, node.targets[0].id] = load_yaml(str(node.value.value))
    options = {}
    for (name, part), document in documents.items():
        if part == "DOCUMENTATION" and isinstance(document, dict) and "module" in document:
            fragments = [
                entry.removeprefix("northbound.ovn.").partition(".")
                for entry in document.get("extends_documentation_fragment", [])
            ]
            parts = [
                document,
                *(documents[fragment, (kind or "documentation").upper()] for fragment, _dot, kind in fragments),
            ]
            specs = {option: spec for one in parts for option, spec in one.get("options", {}).items()}
            options[name] = frozenset(specs).union(*(spec.get("aliases", ()) for spec in specs.values()))
    options[""] = frozenset(
        value
        for (_name, part), document in documents.items()
        if part != "EXAMPLES"
        for _key, value in _strings(document)
    )
    return options


def _names() -> set[str]:
    """Return the names that can follow `northbound.ovn.`: modules and other plugins, roles, playbooks, rulebooks and
    action groups.
    """
    groups = load_yaml((ROOT / "meta/runtime.yml").read_text())["action_groups"]
    paths = [path for pattern in PLUGINS for path in ROOT.glob(pattern)]
    return {path.stem for path in paths} | set(groups) | set(plan.FILES) | {"plugins", "tests"}


def test_variables() -> None:
    known = _yaml_words() | _python_words() | _names() | SOCKETS | NEW_VARIABLES | REMOVED_VARIABLES
    assert not _unknown(r"(?<![\w/.-])ovn_[a-z]\w*", known, *TEXTS)


def test_modules_roles_and_playbooks() -> None:
    assert not _unknown(r"\bnorthbound\.ovn\.([a-z]\w*)", _names(), *TEXTS)


def test_words_in_guides() -> None:
    """A word with an underscore between backticks names an option, a column, a module or a similar object."""
    known = (
        _options()[""] | _python_words() | _yaml_words() | _names() | FOREIGN | {path.name for path in ROOT.glob("*/*")}
    )
    known |= {word for text in _texts("molecule/*/inventory.yml").values() for word in re.findall(r"\w+(?=:)", text)}
    known |= NEW_VARIABLES
    known |= set(re.findall(r'"(\w+): ', (ROOT / "pyproject.toml").read_text()))  # the markers of tests
    known |= set(Thresholds._fields)  # the keys of ovn_health_limits
    for section in Section.__subclasses__():  # the keys of a network definition
        known |= set(section.by_name)
    unknown = _unknown(r"`([a-z]+(?:_[a-z0-9]+)+)(?:`|: )", known, *MARKDOWN)
    assert not unknown


def _tasks(data: Any) -> Iterator[tuple[str, set[str]]]:
    """Return the modules of this collection that plays and tasks use, each with its options."""
    if isinstance(data, dict):
        for name, value in data.items():
            if str(name).startswith("northbound.ovn.") and isinstance(value, dict):
                yield name.removeprefix("northbound.ovn."), set(value)
            yield from _tasks(value)
    elif isinstance(data, list):
        for value in data:
            yield from _tasks(value)


def _examples() -> Iterator[tuple[str, Any]]:
    """Return the playbooks of examples/, and the examples in the documentation of plugins, each with its file."""
    for file, text in _texts("examples/**/*.yml").items():
        yield from ((file, document) for document in yaml.load_all(text, Loader=AnyTagLoader))
    for file, text in _texts(
        "plugins/[fimt][!o]*/[a-z]*.py", "plugins/modules/[a-z]*.py", "extensions/eda/plugins/*/*.py"
    ).items():
        for found in re.findall(r'^EXAMPLES = r?"""\n(.*?)^"""', text, re.MULTILINE | re.DOTALL):
            yield from ((file, document) for document in yaml.load_all(found, Loader=AnyTagLoader))


def test_options_in_examples() -> None:
    tasks = [(file, name, given) for file, example in _examples() for name, given in _tasks(example)]
    for file, name, given in tasks:
        assert given <= _options().get(name, given), f"{file}: {name}: {given}"
    assert len(tasks) > 200


def test_options_in_guides() -> None:
    """Tasks and calls of `ansible -m` in guides use existing options."""
    calls = 0
    for file, text in _texts(*MARKDOWN).items():
        blocks = re.findall(r"^ *```yaml\n(.*?)^ *```", text, re.MULTILINE | re.DOTALL)
        tasks = [task for block in blocks for task in _tasks(load_yaml(block))]
        tasks += [
            (name, set(re.findall(r"(\w+)=", given)))
            for name, given in re.findall(r'-m northbound\.ovn\.(\w+) -a "([^"]*)"', text)
        ]
        for name, given in tasks:
            assert given <= _options().get(name, given), f"{file}: {name}"  # an event source is not a module
        calls += len(tasks)
    assert calls > 20


def test_files() -> None:
    directories = "docs|playbooks|tools|molecule|examples|tests|roles|meta|plugins|changelogs"
    pattern = rf"(?<![\w/.<>*}}-])(?:{directories})/[\w./*-]*[\w*/]"
    named = _unknown(pattern, [], *TEXTS, "Makefile", "tools/*")
    # Paths are relative to the repository, or in a role to the role.
    assert not {
        name: file
        for name, file in named.items()
        if not any(list(ROOT.joinpath(place).glob(name)) for place in (".", *Path(file).parents[:2]))
    }


def _anchors(text: str) -> set[str]:
    """Return the anchors that GitHub creates for headings."""
    headings = re.findall(
        r"^#+ (.*)$", re.sub(r"^ *```.*?^ *```", "", text, flags=re.MULTILINE | re.DOTALL), re.MULTILINE
    )
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def test_links() -> None:
    broken = []
    for file, text in _texts(*MARKDOWN).items():
        for target, anchor in re.findall(r"\]\((?!https?:)([^)#]*)#?([^)]*)\)", text):
            path = (ROOT / file).parent / target if target else ROOT / file
            if not path.exists() or (
                anchor and f'id="{anchor}"' not in path.read_text() and anchor not in _anchors(path.read_text())
            ):
                broken.append(f"{file}: {target}#{anchor}")
    assert not broken


def test_make_targets() -> None:
    targets = re.findall(r"^([a-z-]+):", (ROOT / "Makefile").read_text(), re.MULTILINE)
    assert not _unknown(r"(?:`|^ *)make ([a-z-]+)(?=`|$| {2,}| [A-Z]+=)", targets, *MARKDOWN, "tools/*")


def test_environment_variables() -> None:
    """Ansible documents its own variables; the code of this collection has the others."""
    source = Path(ansible.__file__).parent
    theirs = "\n".join(
        path.read_text()
        for path in [
            source / "config/base.yml",
            source / "config/manager.py",
            *source.glob("plugins/doc_fragments/*.py"),
        ]
    )
    ours = "\n".join(_texts("tools/*", "Makefile").values())
    known = {*re.findall(r"\bANSIBLE_\w+", theirs), *re.findall(r"\$[{(]?(\w+)|\b(?=OVN_)(\w+)=", ours)}
    known = {name for entry in known for name in ([entry] if isinstance(entry, str) else entry)}
    assert not _unknown(
        r"\b(?:ANSIBLE|OVN|OVS)_[A-Z_]+\b", known | _python_words(), *MARKDOWN, "plugins/doc_fragments/*.py"
    )


@cache
def _messages() -> tuple[frozenset[str], tuple[re.Pattern[str], ...]]:
    """Return the clauses of all messages: their constant words, and patterns that also match the values between
    them.
    """
    messages = []
    for text in _texts("plugins/**/*.py").values():
        for node in python_nodes(text):
            if isinstance(node, ast.JoinedStr):
                messages.append(
                    "".join(str(part.value) if isinstance(part, ast.Constant) else "\0" for part in node.values)
                )
            elif isinstance(node, ast.Constant) and isinstance(node.value, str):
                messages.append(node.value)
    for text in _texts("roles/**/*.yml", "playbooks/**/*.yml").values():
        messages += [
            re.sub(r"{[{%].*?[}%]}", "\0", value, flags=re.DOTALL) for _key, value in _strings(load_yaml(text))
        ]
    clauses = {clause.strip("\0 ") for message in messages for clause in re.split(r"[;:.]\s", message)}
    patterns = (re.escape(clause).replace("\0", ".+?") for clause in clauses if " " in clause and len(clause) >= 15)
    return frozenset(words for clause in clauses for words in clause.split("\0")), tuple(map(re.compile, patterns))


@pytest.mark.slow
def test_outputs_in_guides() -> None:
    """Guides quote the output exactly: in blocks without a language, in quotation marks in tables, and as sentences
    between backticks.
    """
    words, patterns = _messages()
    outputs = []
    for file, text in _texts(*MARKDOWN).items():
        blocks = re.findall(r"^```(\w*)\n(.*?)^```", text, re.MULTILINE | re.DOTALL)
        shown = [line for language, block in blocks if not language for line in block.splitlines()]
        shown += re.findall(r'^\| "([^"]+)"', text, re.MULTILINE) + re.findall(r"`([A-Z][^`\n]* [^`\n]*\.)`", text)
        outputs += [(file, output) for output in shown]
    assert len(outputs) > 15
    invented = [(file, output) for file, output in outputs if not any(pattern.search(output) for pattern in patterns)]
    assert not [output for output in invented if not any(output[1].strip(". ") in fixed for fixed in words)]


def test_tls_files() -> None:
    """Guides name the TLS files that the roles use. Files that end in .new and .old belong to a rotation."""
    defaults = "\n".join(_texts("roles/*/defaults/main.yml").values())
    files = re.findall(r"/etc/ovn[\w./]*", defaults)
    assert not _unknown(
        r"/etc/ovn/[\w/-]+(?:\.pem)?",
        [
            *files,
            *CLIENT_FILES,
            "/etc/ovn/tls",
            "/etc/ovn/tls/ca-without-chassis.pem",
            "/etc/ovn/pki/ca.pem",
            "/etc/ovn/pki/ca-key.pem",
        ],
        *MARKDOWN,
    )


def test_defaults_in_guides() -> None:
    """Guides have the defaults of role variables, if these are plain values."""
    defaults = {
        name: value for text in _texts("roles/*/defaults/main.yml").values() for name, value in load_yaml(text).items()
    }
    compared = 0
    for file, text in _texts(*MARKDOWN).items():
        for name, default in re.findall(r"^\| `(ovn_\w+)` \| `([^`]+)` \|", text, re.MULTILINE):
            if name in defaults and "{{" not in str(defaults[name]):
                assert load_yaml(default) == defaults[name], f"{file}: {name}"
                compared += 1
    assert compared > 8


def test_changelog_lists_everything() -> None:
    missing = []
    releases = load_yaml((ROOT / "changelogs/changelog.yaml").read_text())["releases"]
    for kind, pattern in [*KINDS.items(), ("filter", "plugins/filter/*.yml")]:
        for path in ROOT.glob(pattern):
            if path.is_symlink() or (path.suffix == ".py" and path.with_suffix(".yml").exists()):  # documented there
                continue
            if kind == "role" and "\n  main:" not in path.read_text():  # an internal role
                continue
            name = path.parts[-3] if kind == "role" else path.stem
            added = re.search(r"^ *version_added: (\S+)$", path.read_text(), re.MULTILINE)
            assert added, f"{path} has no version_added, so the changelog leaves it out"
            if added[1] in releases:
                release = releases[added[1]]
                entries = {
                    "modules": release.get("modules", []),
                    **release.get("plugins", {}),
                    **release.get("objects", {}),
                }
                if name not in {entry["name"] for entry in entries.get(kind, [])}:
                    missing.append(name)
    assert not missing, "add them with: tools/env antsibull-changelog release --update-existing --reload-plugins"
