# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbooks end on a distribution that they do not support before they change anything."""

from __future__ import annotations

import json
import sys
from pathlib import Path

import pytest
import yaml
from ansible_collections.northbound.ovn.tests.support.playbooks import run_playbooks

# Replaces the module that gathers the facts.
FACTS = """\
from ansible.module_utils.basic import AnsibleModule
facts = {"ansible_pkg_mgr": "dnf5", "ansible_distribution": "Fedora"}
AnsibleModule({}, supports_check_mode=True).exit_json(ansible_facts=facts)
"""


@pytest.mark.slow
def test_upgrade_names_an_unsupported_distribution(directory: Path) -> None:
    (directory / "library").mkdir()
    (directory / "library/other_distribution.py").write_text(FACTS)
    (directory / "ansible.cfg").write_text("[defaults]\nlibrary = library\n")
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_facts_modules": ["other_distribution"],
        "ansible_become": False,
    }
    (directory / "hosts.yml").write_text(
        yaml.safe_dump({"ovn_central": {"vars": own, "hosts": {"c1": None, "c2": None}}})
    )
    [(status, output)] = run_playbooks(directory, [["northbound.ovn.upgrade", "-ihosts.yml", "--check"]])
    assert status != 0
    assert "Nothing was changed. c1 runs Fedora with dnf5, but this playbook supports only apt and dnf 4" in " ".join(
        output.split()
    ), output
    assert "Update the package lists" not in output


@pytest.mark.nightly
def test_deploy_names_the_supported_distributions(directory: Path) -> None:
    own = {
        "ansible_connection": "local",
        "ansible_python_interpreter": sys.executable,
        "ansible_become": False,
        "ovn_address": "127.0.0.1",
    }
    (directory / "hosts.yml").write_text(yaml.safe_dump({"ovn_central": {"hosts": {"c1": own}}}))
    facts = {"os_family": "Suse", "pkg_mgr": "zypper", "all_ipv4_addresses": ["127.0.0.1"], "all_ipv6_addresses": []}
    [(status, output)] = run_playbooks(
        directory, [["northbound.ovn.deploy", "-ihosts.yml", "--check", "-e", json.dumps({"ansible_facts": facts})]]
    )
    assert status != 0
    assert "The roles support only Debian, Ubuntu and Enterprise Linux" in " ".join(output.split()), output[-2000:]
