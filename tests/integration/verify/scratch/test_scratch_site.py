# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemons of a scratch site."""

from __future__ import annotations

import os
import shutil
import signal
import stat
from contextlib import suppress

import pytest
from ansible_collections.northbound.ovn.tests.support.concurrent_runs import run_concurrently
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.scratch import daemons_in

MODULE = "internal_scratch_site"


@pytest.fixture(name="site")
def _site(directory):
    """A path with a space, which is too long for a socket."""
    path = directory / "my site" / ("long" * 30)
    yield path
    for pid in daemons_in(directory):
        with suppress(ProcessLookupError):
            os.kill(pid, signal.SIGKILL)


def scratch(path, check=False, fails="", **options):
    return run_module(MODULE, {"directory": str(path), **options}, check=check, fails=fails)


def switch(result, name):
    variables = result["variables"]
    remotes = {**variables["ovn_northbound"], "sb_remotes": variables["ovn_southbound"]["remotes"]}
    return run_module("logical_switch", {**remotes, "name": name, "wait": "sb"})


def test_lifecycle(site):
    assert scratch(site, check=True)["changed"]
    assert not site.parent.exists()
    started = scratch(site)
    assert started["changed"]
    assert switch(started, "web")["changed"]
    daemons = daemons_in(site)
    assert len(daemons) == 3
    assert [path.name for path in (site, *site.iterdir()) if path.is_socket() and path.stat().st_mode & 0o077] == []
    assert stat.S_IMODE(site.stat().st_mode) == 0o700

    assert not scratch(site)["changed"]
    assert not scratch(site, check=True)["changed"]
    assert scratch(site, check=True, state="absent")["changed"]
    assert daemons_in(site) == daemons

    assert scratch(site, state="absent")["changed"]
    assert (daemons_in(site), site.exists()) == ([], False)
    assert not scratch(site, state="absent")["changed"]


def test_databases_survive_a_dead_daemon(site):
    switch(scratch(site), "web")
    os.kill(daemons_in(site)[0], signal.SIGKILL)
    wait_for(lambda: not daemons_in(site), "the end of the other daemons")
    restarted = scratch(site)
    assert restarted["changed"]
    assert not switch(restarted, "web")["changed"]


def test_crashed_northd_starts_again(site):
    started = scratch(site)
    (northd,) = daemons_in(site, "ovn-northd")
    os.kill(northd, signal.SIGABRT)
    wait_for(lambda: northd not in daemons_in(site), "the end of ovn-northd")
    assert switch(started, "web")["changed"]
    assert not scratch(site)["changed"]


def test_hanging_daemons_are_stopped(site):
    scratch(site)
    for pid in daemons_in(site):
        os.kill(pid, signal.SIGSTOP)
    scratch(site, state="absent")
    assert daemons_in(site) == []


def test_daemons_end_with_their_directory(site):
    scratch(site)
    shutil.rmtree(site)
    wait_for(lambda: not daemons_in(site), "the end of the daemons")


def test_other_sites_are_left_alone(site):
    other = site.with_name("other")
    running = scratch(other)
    scratch(site)
    (site / "ovn-northd.ctl").unlink()
    (site / "ovn-northd.ctl").symlink_to(other / "ovn-northd.ctl")
    scratch(site, state="absent")
    assert switch(running, "web")["changed"]


def test_runs_at_the_same_time_start_one_site(site):
    results = run_concurrently([[(MODULE, {"directory": str(site)})]] * 3)
    assert [result["changed"] for (result,) in results].count(True) == 1
    assert len(daemons_in(site)) == 3


@pytest.mark.parametrize("state", ["present", "absent"])
def test_directory_with_other_files_is_refused(directory, state):
    (directory / "ovnnb_db.db").write_text("deployed")
    scratch(directory, state=state, fails="contains other files")
    assert [path.name for path in directory.iterdir()] == ["ovnnb_db.db"]


def test_missing_programs_are_named(site, monkeypatch):
    monkeypatch.setattr("ansible.module_utils.basic.AnsibleModule.get_bin_path", lambda _module, _name: None)
    message = scratch(site, check=True, fails="program_missing")["msg"]
    assert "ovsdb-tool, ovsdb-server, ovn-northd" in message
    assert "apt-get install" in message


def test_only_a_local_playbook_can_be_watched(site):
    scratch(site, ends_with=os.getpid() + 1_000_000, fails="needs a local connection")
    assert not site.exists()
