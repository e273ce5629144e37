# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""Check that a run has the hosts that its playbook needs. Ansible skips a play without hosts, and reports success."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from itertools import islice
from typing import Any, NamedTuple

from ansible import constants
from ansible.parsing.dataloader import DataLoader
from ansible.plugins.loader import lookup_loader
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.tls.key_paths import misplaced_secrets

from .inventory import inventory_names

Groups = Mapping[str, Sequence[str]]
_EXCLUSION = re.compile(r"[:,]![^:,]*")


class Run(NamedTuple):
    """What playbooks/plays/inventory.yml knows about a run.

    :param hosts: those that --limit leaves.
    :param no_central: the message if the inventory has no central host.
    :param needed: host patterns, of each of which the run must include a host.
    :param whole: a host pattern, of which it must include all hosts.
    :param pools: by the name of a variable, the hosts from which it selects; `patterns` has the values of these
        variables.
    """

    hosts: Sequence[str]
    limit: str
    no_central: str
    needed: Sequence[str]
    whole: str
    lacks_host: bool
    has_pacemaker: bool
    pools: Mapping[str, str]
    patterns: Sequence[Any]
    reads_role_defaults: bool = False
    changes_trial_site: bool = False
    lacks_real_hosts: bool = False
    applies_settings: bool = False


def inventory(
    groups: Groups,
    variables: Iterable[Sequence[str]],
    run: Mapping[str, Any],
    key_paths: Iterable[Mapping[str, str]] = (),
) -> dict[str, Any]:
    """Return the misspelled names and misplaced secrets, or else the first reason why the playbook cannot run.

    :param variables: the names of the variables of each host.
    :param key_paths: the hosts' variables for the paths of keys, certificates and the kubeconfig.
    """
    this_run = Run(**run)
    result = inventory_names(groups, variables, this_run.applies_settings)
    misplaced: set[str] = set()
    for settings in key_paths:
        misplaced.update(misplaced_secrets(settings))
    result["refusals"] += sorted(misplaced)
    if not result["refusals"]:
        result["refusals"] = list(islice(_refusals(groups, this_run), 1))
    return result


def _refusals(groups: Groups, run: Run) -> Iterator[str]:
    lookup = lookup_loader.get("ansible.builtin.inventory_hostnames", loader=DataLoader())

    def hosts(pattern: str) -> set[str]:
        return set(lookup.run([pattern], {"groups": groups}))

    if not groups.get("ovn_central"):
        yield run.no_central
    if run.reads_role_defaults and constants.DEFAULT_PRIVATE_ROLE_VARS:
        yield "This playbook does not support private_role_vars. Run it with ANSIBLE_PRIVATE_ROLE_VARS=false."
    if run.changes_trial_site:
        yield (
            "ovn_take_over_trial is true. The trial inventory is only for health, overview, explain, backup, capture "
            "and collect. Replace it with the other inventory that take_over has written."
        )
    if run.lacks_real_hosts:
        yield "This playbook needs real hosts. A scratch site supports only apply, undo, drift, overview and explain."
    if run.has_pacemaker:
        yield "ovn_databases_mode is active-backup, which this playbook does not support."
    if run.lacks_host:
        yield "ovn_host is not set. Name the host: -e ovn_host=NAME."
    if run.whole and (missing := sorted(hosts(run.whole).difference(run.hosts))):
        yield (
            f"--limit '{run.limit}' excludes {', '.join(missing[:5])}, but this playbook removes OVN from all hosts. "
            "To remove single chassis, run northbound.ovn.remove_chassis -e ovn_host=NAME. "
            "For members of the databases, run northbound.ovn.remove_member."
        )
    for (name, pool), pattern in zip(run.pools.items(), run.patterns):
        if not pattern:
            continue
        # A pattern can exclude every host on purpose, as ovn_chassis:!hv7 does. What it selects before that must exist.
        selecting = _EXCLUSION.sub("", pattern if isinstance(pattern, str) else ",".join(pattern))
        if hosts(selecting).isdisjoint(hosts(pool)):
            yield (
                f"{name}: no host of {'the inventory' if pool == 'all' else pool} matches '{pattern}'. "
                "Correct the name, or add the host to the inventory."
            )
    for pattern in run.needed:
        if hosts(pattern).isdisjoint(run.hosts):
            excluded = f"--limit '{run.limit}' excludes them. Add one to it, or run without --limit."
            remedy = excluded if run.limit else "Add one to the inventory, or correct the variables that select hosts."
            yield f"No host of this run matches '{pattern}'. {remedy}"
