# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Start a sandbox for a document, with the programs of any OVN release."""

from __future__ import annotations

import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import closing, contextmanager
from typing import Any

import pytest
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import Daemons
from ansible_collections.northbound.ovn.plugins.module_utils._ovn.graph.ports import Network
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox import chassis
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox import site as _site
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.placement import (
    Layout,
    SiteBindings,
    keep_active_gateways,
    layout,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.sandbox import Sandbox
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.site import CompiledSite
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, program_of, schemas, suites
from ansible_collections.northbound.ovn.tests.support.runner import run_accepting
from ansible_collections.northbound.ovn.tests.support.timeouts import TASK_TIMEOUT


def programs(release: str) -> dict[str, str]:
    """Return the paths of the programs that a sandbox needs."""
    return {name: program_of(suites()[release], name) for name in (*_site.SITE_PROGRAMS, *chassis.CHASSIS_PROGRAMS)}


def install(release: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Let modules find the programs of an OVN release."""
    monkeypatch.setenv("PATH", str(CACHE / "schemas" / suites()[release] / "bin"), prepend=":")


@contextmanager
def site(release: str, document: dict[str, Any]) -> Iterator[tuple[Daemons, CompiledSite]]:
    """Create a Northbound with the rows of a document."""
    files, paths = CACHE / "schemas" / suites()[release], programs(release)
    with closing(Daemons(subprocess.run, time.monotonic() + TASK_TIMEOUT)) as daemons:
        northbound = f"{daemons.folder}/northbound.db"
        run(paths["ovsdb-tool"], "create", northbound, files / "ovn-nb.ovsschema")
        created = CompiledSite(daemons, paths, daemons.folder, str(files / "ovn-sb.ovsschema"), northbound)
        created.client("OVN_Northbound").close()  # wait until it serves
        run_accepting("topology", {"remotes": [created.remote], "document": {"nb_global": {}, **document}})
        yield daemons, created


@contextmanager
def running_sandbox(
    release: str,
    document: dict[str, Any],
    needed: Sequence[str],
    bindings: SiteBindings | None = None,
    redundant: bool = False,
) -> Iterator[tuple[Sandbox, CompiledSite, Layout]]:
    """Run the network of a document, with these ports. With `redundant`, other gateways can take over."""
    with site(release, document) as (daemons, created):
        if not redundant:
            with closing(created.client("OVN_Northbound")) as northbound:
                keep_active_gateways(northbound, bindings)
        created.start()
        with closing(created.client("OVN_Southbound")) as southbound:
            places = layout(southbound, Network(southbound), needed, bindings)
        with closing(Sandbox(daemons, programs(release), str(schemas("vswitch")[0]), created, places)) as started:
            yield started, created, places
