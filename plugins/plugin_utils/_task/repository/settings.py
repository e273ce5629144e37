# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the variables of the apply, drift and undo playbooks, and select the owners of a run."""

from __future__ import annotations

import getpass
import json
import os
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, Optional

from ansible.module_utils.parsing.convert_bool import BOOLEANS, boolean
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.from_file import TASK_OPTIONS
from ansible_collections.northbound.ovn.plugins.module_utils._manage.network.definition.parse import is_network

from .checkout import head_of

_CHOICES = {"wait": ("none", "sb", "hv"), "answer_by": ("auto", "packets", "simulation")}
_GUARDS = ("digest", "site", "prune_limit", "only_own", "owner", "protect_running")
_SWITCHES = ("refuse_stale", "refuse_templates", "production")
_UNSET = False  # how the playbooks pass a guard that is not defined


def names_in(value: Any) -> list[str]:
    """Return the names in a list or a comma-separated string."""
    items = value if isinstance(value, (list, tuple)) else str(value).split(",")
    return list(dict.fromkeys(name for item in items if (name := str(item).strip())))


def _wrong_settings(settings: Mapping[str, Any]) -> Iterator[str]:
    """Return a message for each variable with a wrong value."""
    if settings.get("ovn_expectations") and settings.get("ovn_apply_wait") == "none":
        yield (
            "ovn_apply_wait: must be sb or hv with ovn_expectations, "
            "or the test on the site could see the network from before the change"
        )
    for name, value in settings.items():
        if problem := _problem_of_setting(name, value):
            yield f"{name}: {problem}"


def _problem_of_setting(name: str, value: Any) -> Optional[str]:
    """Check a variable by the end of its name."""
    for ending, choices in _CHOICES.items():
        if name.endswith(ending) and value not in choices:
            return f"must be one of {', '.join(choices)}, not {value}"
    if name.endswith("owners") and value != [] and _is_empty_guard(value):  # [] is the default order
        return "is defined but empty, so it would select all owners; set it, or leave it undefined"
    if name.endswith(_GUARDS) and _is_empty_guard(value):
        return "is defined but empty, so it would guard nothing; set it, or leave it undefined"
    if name.endswith(_SWITCHES) and str(value).lower() not in BOOLEANS:
        return f"must be true or false, not {value}"
    if name.endswith("timeout") and not (str(value).isdecimal() and int(value) > 0):
        return f"must be a positive number of seconds, not {value}"
    if name.endswith("expectations") and not _is_list_of_dictionaries(value):
        return "must be a list of expectations, as for the northbound.ovn.reachability module"
    if name.endswith("bound") and not isinstance(value, Mapping):
        return "must be a dictionary of connection options, such as remotes"
    return None


def _is_empty_guard(value: Any) -> bool:
    return value is not _UNSET and (value is None or not names_in(value))


def _is_list_of_dictionaries(value: Any) -> bool:
    return isinstance(value, (list, tuple)) and all(isinstance(entry, Mapping) for entry in value)


def _user(given: str) -> str:
    try:
        return given or getpass.getuser()
    except (KeyError, OSError):  # containers can run with a user ID that has no name
        return str(os.getuid())


def document_settings(
    directory: Any, order: Any, selected: Any, user: str, settings: Mapping[str, Any], revision: str = ""
) -> dict[str, Any]:
    """Check the variables of a run, and return its owners in their order, each with the directory of its document.

    :param order: all owners; by default, the subdirectories in alphabetical order.
    :param selected: the owners of this run; by default, all.
    :param revision: the commit that AWX has checked out.
    """
    refusals = list(_wrong_settings(settings))
    top = Path(str(directory)).expanduser().absolute()
    if not top.is_dir():
        remedy = "set it to the directory that has one for each owner"
        refusals.append(f"ovn_documents: {top} is not a directory on the control node; {remedy}")
        return {"refusals": refusals}
    existing = sorted(path.name for path in top.iterdir() if path.is_dir() and not path.name.startswith("."))
    ordered = names_in(order) or existing
    chosen = names_in(selected)
    owners = [owner for owner in dict.fromkeys([*ordered, *chosen]) if not chosen or owner in chosen]
    variable = "ovn_owner" if chosen else "ovn_owners"
    for owner in owners:
        if owner not in existing:
            refusals.append(f"{variable}: {top} has no directory {owner}; create it, or check the spelling")
    if not owners:
        refusals.append(
            f"ovn_documents: {top} has no subdirectory; "
            "put the files of each owner into a directory with the name of the owner"
        )
    directories = [str(top / owner) for owner in owners]
    if boolean(settings.get("ovn_documents_refuse_templates"), strict=False):
        refusals += _template_refusals(directories)
    return {
        "refusals": refusals,
        "owners": owners,
        "directories": directories,
        "existing": existing,
        "is_partial": bool(chosen),
        "user": _user(user),
        "head": head_of(top),
        "revision": revision,
    }


def _template_refusals(directories: Iterable[str]) -> Iterator[str]:
    for directory in directories:
        for file in sorted(Path(directory).glob("[!.]*.j2")):
            yield (
                f"ovn_documents_refuse_templates: {file} is a template, which can run commands on the control node; "
                "replace it with plain YAML"
            )


def document_networks(documents: Mapping[str, Any]) -> dict[str, Any]:
    """Return the owners whose documents are network definitions.

    :param documents: by owner, as JSON texts or dictionaries.
    """
    parsed = {owner: json.loads(text) if isinstance(text, str) else text for owner, text in documents.items()}
    networks = {owner: document for owner, document in parsed.items() if is_network(document)}
    refusals = []
    for owner, network in networks.items():
        if str(network["name"]) != owner:
            refusals.append(f"{owner}: name: must be the name of its directory, not {network['name']}")
    for owner, network in networks.items():
        for key in network:
            if key in TASK_OPTIONS:
                refusals.append(f"{owner}: {key}: the playbook sets this option; remove it")
    return {"refusals": refusals, "owners": [*networks]}


def undo_settings(selected: Any, user: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Check the variables of the undo playbook."""
    owners = names_in(selected)
    refusals = list(_wrong_settings(settings))
    if not owners:
        refusals.append("ovn_owner: must name the owners whose last change to roll back: -e ovn_owner=NAME")
    return {"refusals": refusals, "owners": owners, "user": _user(user)}
