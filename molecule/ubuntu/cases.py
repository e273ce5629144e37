# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The quick start and the daily playbooks, from the installed archive and with the Ansible settings in site/."""

from __future__ import annotations

import os
import re
import shutil
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.lab_site import LabSite
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

LOGIN = "-u deployer --become-password-file password"
COLLECTION = "collections/ansible_collections/northbound/ovn"


class OtherSite(LabSite):
    """The control node has none of the lab's settings and caches, and its sudo fails."""

    def environment(self):
        kept = {name: value for name, value in os.environ.items() if not re.match("ANSIBLE_|PYTHONPATH|PWD", name)}
        return {**kept, "PATH": f"{self.directory}/bin:{kept['PATH']}"}

    def playbook(self, arguments, status=0):
        return super().playbook(f"{arguments} {LOGIN}", status)


@pytest.fixture(name="site")
def _site():
    return OtherSite("ubuntu")


def first_play():
    return re.search(r"# network.yml\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[1]


def test_install_the_archive_without_links(site):
    shutil.rmtree(site.directory)
    shutil.copytree(site.scenario / "site", site.directory)
    site.run(f"{ROOT}/tools/archive")
    (archive,) = site.directory.glob("*.tar.gz")
    site.run(f"ansible-galaxy collection install --no-deps -p linked {archive}")
    shutil.copytree(site.directory / "linked", site.directory / "collections", symlinks=False)
    community = "collections/ansible_collections/community"
    (site.directory / community).symlink_to(Path(os.environ["OVN_CACHE"], community))

    for kind in ("module", "filter", "inventory"):
        listed = site.run(f"ansible-doc -t {kind} -l northbound.ovn")
        assert "northbound.ovn." in listed
        assert "UNDOCUMENTED" not in listed


def test_sudo_needs_a_password(site):
    (site.directory / "bin").mkdir()
    (site.directory / "bin/sudo").symlink_to("/bin/false")
    (site.directory / "password").write_text("lab-password")
    site.run("ssh-keygen -q -t ed25519 -N '' -f key")
    key = (site.directory / "key.pub").read_text()
    for host in ("h1", "h2"):
        site.shell(host, f"cd ~deployer; mkdir -p .ssh; echo '{key}' > .ssh/authorized_keys")
    assert "Missing sudo password" in site.run("ansible h1 -u deployer -m ansible.builtin.ping", 2)


def test_private_role_vars_is_refused(site):
    output = site.run(f"ansible-playbook site.yml {LOGIN}", 2, ANSIBLE_PRIVATE_ROLE_VARS="true")
    assert "does not support private_role_vars" in output


def test_deploy_under_a_tag(site):
    output = site.run(f"ansible-playbook site.yml --tags ovn {LOGIN}")
    assert "lab-password" not in output
    site.run(re.search("ansible-playbook .*northbound.ovn.health.*", output)[0])


@pytest.mark.parametrize("method", ["sudo", "su"])
def test_second_run_skips_the_roles(site, method):
    for host in ("h1", "h2"):
        site.shell(host, "echo root:lab-password | chpasswd")
    output = site.run(f"ansible-playbook site.yml --tags ovn --become-method {method} {LOGIN}")
    for host in ("h1", "h2"):
        site.shell(host, "passwd --delete root")
    assert not re.search("changed=[1-9]", output), output
    assert len(output.splitlines()) <= 150, output


def test_quick_start(site):
    (site.directory / "network.yml").write_text(first_play())
    site.run(f"ansible-playbook network.yml --check --diff {LOGIN}")
    site.run(f"ansible-playbook network.yml {LOGIN}")
    site.run(f"ansible h1 -b -m northbound.ovn.vif -a port=web-1 {LOGIN}")
    site.run(f"ansible h2 -b -m northbound.ovn.vif -a port=web-2 {LOGIN}")
    site.run(f"ansible h1 -b -a 'ip netns exec web-1 ping -n -c 3 web-2' {LOGIN}")


@pytest.mark.parametrize(
    ("arguments", "file"),
    [
        ("overview -e ovn_overview_html=shop.html", "shop.html"),
        ("health -e ovn_health_file=health.json", "health.json"),
        ("backup -e ovn_backup_fetch=backups/", "backups/**/*.gz"),
        ("capture -e ovn_capture_port=web-1 -e ovn_capture_seconds=1", "*.pcap"),
        ("collect", "*.zip"),
    ],
)
def test_files_arrive_in_the_working_directory(site, arguments, file):
    site.playbook(arguments)
    assert list(site.directory.glob(file))
    assert not list((site.directory / COLLECTION / "playbooks").glob(file))


def test_explain(site):
    (archive,) = site.directory.glob("*.zip")
    question = "explain -e ovn_explain_from=web-1 -e ovn_explain_to=web-2"
    site.playbook(f"{question} -e ovn_explain_fail=true")
    assert "this is an archive" in site.playbook(f"{question} -e ovn_archive={archive.name}")


def test_change_and_undo(site):
    network = yaml.safe_load(first_play())[0]["tasks"][0]["northbound.ovn.network"]
    network["workloads"]["web-3"] = {"subnet": "web"}
    file = site.directory / "documents/shop/network.yml"
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(yaml.safe_dump(network))

    site.playbook("apply --check --diff")
    site.playbook("apply")
    assert site.works("h1", "ovn-nbctl lsp-get-ls web-3")
    site.playbook("drift")
    site.playbook("undo -e ovn_owner=shop")
    assert not site.works("h1", "ovn-nbctl lsp-get-ls web-3")


def test_maintenance(site):
    site.playbook("drain_chassis -e ovn_host=h1")
    site.playbook("undrain_chassis -e ovn_host=h1")
    site.playbook("upgrade --check")
    assert "Set ovn_address for h1" in site.playbook("deploy --limit h2", 2)  # as the manual says


def test_remove_the_network(site):
    site.run(f"ansible h1 -m northbound.ovn.vif -a 'port=web-1 state=absent' {LOGIN}")
    site.run(f"ansible h2 -m northbound.ovn.vif -a 'port=web-2 state=absent' {LOGIN}")
    site.run(f"ansible h1 -m northbound.ovn.network -a 'name=shop state=absent' {LOGIN}")
    assert site.shell("h1", "ovn-nbctl ls-list") == ""
