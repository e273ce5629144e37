# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The guide to scratch sites, the example role, and `make try`."""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
import tarfile

import pytest
from ansible_collections.northbound.ovn.tests.support.guides.tutorial import blocks_of
from ansible_collections.northbound.ovn.tests.support.playbooks import ansible, run_playbooks
from ansible_collections.northbound.ovn.tests.support.programs import CACHE, ROOT
from ansible_collections.northbound.ovn.tests.support.runner import run_module
from ansible_collections.northbound.ovn.tests.support.sandboxes import install
from ansible_collections.northbound.ovn.tests.support.scratch import daemons_in
from ansible_collections.northbound.ovn.tests.support.timeouts import COMMAND_TIMEOUT

pytestmark = pytest.mark.slow
BLOCKS = blocks_of(ROOT / "docs/guides/scratch-site.md")


def run(command, directory, environment):
    done = subprocess.run(
        command,
        cwd=directory,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        timeout=COMMAND_TIMEOUT,
        check=False,
    )
    assert done.returncode == 0, done.stdout
    return done.stdout


@pytest.fixture(name="site")
def _site(directory):
    yield directory / "scratch"
    run_module("internal_scratch_site", {"directory": str(directory / "scratch"), "state": "absent"})


@pytest.mark.nightly
def test_playbooks_with_the_example_repository(directory, site, monkeypatch):
    install("25.03", monkeypatch)  # older releases cause a warning
    repository = shutil.copytree(ROOT / "examples/repository", directory / "repository")
    playbook, commands = (
        next(block.text for block in BLOCKS if words in block.text).replace("~/scratch", str(site))
        for words in ("# scratch.yml", "northbound.ovn.apply")
    )
    (repository / "scratch.yml").write_text(playbook)
    apply, overview = (shlex.split(line)[1:] for line in commands.splitlines())
    on_site = ["-i", str(site / "inventory.yml")]
    explain = [*on_site, "northbound.ovn.explain", "-e", "ovn_explain_from=internet ovn_explain_to=203.0.113.20"]
    drift = [*on_site, "northbound.ovn.drift"]
    steps = [
        (["scratch.yml"], 0, "changed=2"),
        (apply, 0, "Expectations met: 5, with real packets"),
        (overview, 0, "203.0.113.20"),
        ([*explain, "-e", "ovn_explain_port=80"], 0, "none was sent: a scratch site has no chassis"),
        ([*on_site, "northbound.ovn.undo", "-e", "ovn_owner=crm,shop"], 0, "is rolled back"),
        (drift, 2, "web-1"),
        ([*on_site, "northbound.ovn.deploy"], 2, "This playbook needs real hosts."),
    ]
    for arguments, status, words in steps:
        [(actual, output)] = run_playbooks(repository, [arguments])
        assert (actual, words in output) == (status, True), output
        assert "WARNING" not in output or "northbound.ovn.undo" in arguments, output


@pytest.mark.nightly
def test_example_role_with_molecule_and_the_archive(directory):
    subprocess.run([ROOT / "tools/archive", directory], check=True, capture_output=True)
    collection = directory / "collections/ansible_collections/northbound/ovn"
    with tarfile.open(next(directory.glob("*.tar.gz"))) as archive:
        archive.extractall(collection, filter="data")
    role = shutil.copytree(collection / "examples/web_server", directory / "web_server")
    environment = {
        **ansible(directory),
        "HOME": str(directory),
        "NO_COLOR": "1",
        "ANSIBLE_COLLECTIONS_PATH": f"{directory}/collections",
    }
    environment.pop("MOLECULE_GLOB", None)

    output = run(["molecule", "test"], role, environment)

    assert "verify: Executed: Successful" in output
    assert daemons_in(directory) == []


@pytest.fixture(name="clone")
def _clone(directory):
    """The files that `make try` needs, with a space in their path. The cache has the tools, but its own sites."""
    clone = directory / "my clone"
    for name in ("examples/try", "meta", "playbooks", "plugins", "roles", "tests/requirements", "tools"):
        shutil.copytree(ROOT / name, clone / name)
    for name in ("Makefile", "galaxy.yml", "requirements.txt"):
        shutil.copy(ROOT / name, clone)
    cache = directory / "cache"
    cache.mkdir()
    for name in ("venv", "schemas", "compiled"):
        (cache / name).symlink_to(CACHE / name)
    return clone


def make_try(clone, *wrapper):
    output = run([*wrapper, "make", "try"], clone, {**os.environ, "OVN_CACHE": str(clone.parent / "cache")})
    assert daemons_in(clone.parent) == []
    return output


def test_make_try(clone):
    output = make_try(clone)
    assert "shop: + workload db-1, 10.10.2." in output
    assert "Expectations met: 3, with real packets" in output
    assert "No rule of db-1's security groups (db) allows tcp 22 from web-1." in output
    assert "db-1" in (clone / "try/overview.html").read_text()


@pytest.mark.nightly
def test_suggested_edit(clone):
    assert "change [5432] to [22, 5432]" in make_try(clone)
    network = clone / "try/documents/shop/network.yml"
    network.write_text(network.read_text().replace("[5432]", "[22, 5432]"))
    output = make_try(clone)
    assert "+ workload" not in output
    assert "packets get a reply in the sandbox" in output


@pytest.mark.nightly
def test_without_user_namespaces(clone):
    forbid = 'echo 0 >/proc/sys/user/max_user_namespaces; exec setpriv --bounding-set=-all --inh-caps=-all "$@"'
    output = make_try(clone, "unshare", "--user", "--map-root-user", "sh", "-c", forbid, "sh")
    assert "Expectations met: 3, with real packets" in output
