# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The answer of the take_over playbook."""

from __future__ import annotations

import os
import shlex
from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible_collections.northbound.ovn.plugins.module_utils._base.errors import INSTALL_LIBRARIES

from .answers import ad_hoc_command, playbook_command, run_options
from .operation import WITHOUT_CHECK, OperationRun, listed

Result = Mapping[str, Any]


def take_over_answer(
    run: Result, plan: Result, files: Mapping[str, str], confirmed: bool, back: bool, is_new: bool
) -> list[str]:
    """Tell on which hosts daemons have moved, and what comes next.

    :param files: the paths of the `inventory` and of the `trial` inventory.
    :param is_new: whether this run has written the inventory.
    """
    operation = OperationRun(**run)
    if operation.failed:
        return operation.incomplete("The takeover")

    hosts = listed(host for host, move in plan["moves"].items() if move["moved"])
    file = _short(files["inventory"])
    if confirmed:
        units = "their original units" if back else "the units of the packages"
        verdict = f"The daemons of {hosts} now run in {units}." if hosts else "No daemon had to move."
        return [verdict] if back else [verdict, *_steps_to_rbac(plan["inventory"]["all"], file, [])]

    lines = [f"No host was changed. Hosts with daemons to move: {hosts or 'none'}."]
    if operation.check:
        return [*lines, WITHOUT_CHECK]
    if not is_new:
        lines.append(f"{file} already exists, and was kept. To write it again, delete it first.")
    if hosts or back:
        arguments = ["-i", file, "-e", "ovn_take_over_confirm=true"]
        if back:
            arguments += ["-e", "ovn_take_over_back=true"]
        return [*lines, f"Read {file}, and run the same command again with {shlex.join(arguments)}"]

    lines.append("To try health, overview, explain and backup on the site as it is:")
    if plan["without_libraries"]:
        lines.append("  " + ad_hoc_command(",".join(plan["without_libraries"]), INSTALL_LIBRARIES))
    lines.append("  " + playbook_command("health", *_with_inventory(_short(files["trial"]))))
    return [*lines, *_steps_to_rbac(plan["inventory"]["all"], file, _with_inventory(file))]


def _steps_to_rbac(site: Result, file: str, options: list[str]) -> list[str]:
    lines = [f"To adopt the site, read {file}, and take these steps. Repeat each command without --check."]
    convert = playbook_command("convert", *options, "--check")
    deploy = playbook_command("deploy", *options, "--check", "--diff")
    if "ovn_pki_import_ca_cert" in site["vars"]:
        lines += [
            "- Import the CA and turn on RBAC. Clients keep their certificates, and connect to each ovn_address:",
            f"  {convert} -e ovn_pki_import_ca_key=CA_KEY_FILE",
        ]
    elif site["vars"]["ovn_tls"]:
        lines += ["- Apply the roles, with TLS and RBAC:", f"  {convert}"]
    else:
        lines += [
            "- Apply the roles. Clients keep plain TCP, and connect to each ovn_address:",
            f"  {deploy}",
            "- Set ovn_tls to true, for TLS and RBAC. Programs such as Incus and Neutron then cannot connect "
            "until you reconfigure and restart them:",
            f"  {convert}",
        ]
    return [*lines, "- Remove ovn_firewall_refuse, which lets chassis reach all database ports:", f"  {deploy}"]


def _with_inventory(file: str) -> list[str]:
    """Return the options that add an inventory. One `-i` alone would replace the inventory of ansible.cfg."""
    options = run_options()
    if file in options:
        return []
    sources = [file] if "-i" in options else [*map(_short, constants.DEFAULT_HOST_LIST), file]
    return [word for source in sources for word in ("-i", source)]


def _short(path: str) -> str:
    return path.removeprefix(os.getcwd() + os.sep)
