# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plan and report how the certificates of removed hosts are locked out. Pure."""

from __future__ import annotations

import os
from collections.abc import Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import few
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.tls.removed import Removed, canonical_name

HostVariables = Mapping[str, Any]

_GROUPS = ("ovn_central", "ovn_chassis", "ovn_sb_relay", "ovn_interconnect", "ovn_vtep", "ovn_clients")
_INTERCONNECT_CA_CERT = "/etc/ovn/tls/interconnect-ca.pem"


def certified_names(hosts: Sequence[str], hostvars: Mapping[str, HostVariables]) -> list[str]:
    """Return the common name of each host. A name that the inventory lacks stands for itself."""
    names = []
    for host in hosts:
        variables = hostvars[host] if host in hostvars else {}  # noqa: SIM401 - get() returns an undefined value
        names.append(str(variables.get("ovn_pki_common_name") or variables.get("ovn_system_id") or host))
    return names


def lock_out_plan(
    hosts: Sequence[str],
    hostvars: Mapping[str, HostVariables],
    groups: Mapping[str, Sequence[str]],
    removed: Removed,
    has_left: bool,
    other_names: Sequence[str] = (),
) -> Removed:
    """Return the entries of the CA's record of removed hosts that lock out these hosts.

    :param has_left: the hosts were seen to have left the site before this run. Without this evidence, they may have
        certificates from after their last lock-out.
    :param other_names: further names of these hosts, from variables that the inventory does not show.
    """
    remaining: set[str] = set()
    for group in _GROUPS:
        remaining.update(groups.get(group, ()))
    remaining.difference_update(hosts)
    taken = set(map(canonical_name, certified_names(sorted(remaining), hostvars)))

    entries = {}
    for host in hosts:
        for name in map(canonical_name, [*certified_names([host], hostvars), *other_names]):
            if name in taken:
                continue
            count = removed.get(name, 0)
            if count == 0 or not has_left:
                count += 1
            entries[name] = count
    return entries


def server_trust_files(
    hostvars: Mapping[str, HostVariables], groups: Mapping[str, Sequence[str]], default_ca_cert: str
) -> list[dict[str, Any]]:
    """Return the `host` and `path` of each CA file that a server reads, and whether it `rejects_chassis`."""
    files = {}
    for group in ("ovn_central", "ovn_interconnect", "ovn_sb_relay"):
        for host in groups.get(group, ()):
            variables = hostvars[host]
            if group == "ovn_central" and variables.get("ovn_databases_state") == "absent":
                continue
            ca_cert = variables.get("ovn_tls_ca_cert", default_ca_cert)
            if group == "ovn_sb_relay":
                files[host, variables.get("ovn_relay_ca_cert", ca_cert)] = False
                continue
            ca_cert = variables.get("ovn_databases_ca_cert", ca_cert)
            files[host, ca_cert] = False
            files[host, os.path.join(os.path.dirname(ca_cert), "ca-without-chassis.pem")] = True
            if variables.get("ovn_interconnect_ca_certs"):
                files[host, _INTERCONNECT_CA_CERT] = True
    return [{"host": host, "path": path, "rejects_chassis": rejects} for (host, path), rejects in files.items()]


def lock_out_report(
    hosts: Sequence[str], mode: str, has_ca: bool, names: Sequence[str], updates: Sequence[Mapping[str, Any]]
) -> dict[str, Any]:
    """Return the `lines` for a playbook's answer, and a warning if a server still accepts the hosts.

    :param names: the names in the result of `lock_out_plan`.
    :param updates: the loop that has updated the files of `server_trust_files`.
    """
    missed = sorted({update["item"]["host"] for update in updates if not _is_updated(update)})
    if mode == "provided":
        problem = "still has valid certificates, because only their CA can lock them out."
        remedy = "If the host leaves your control, follow docs/guides/certificates.md to replace the CA."
    elif not has_ca:
        problem = "was not locked out, because no remaining central host has the CA."
        remedy = (
            "Restore the CA, or set ovn_pki_ca_host and ovn_pki_ca_directory in the inventory, and try again. "
            "If the CA is lost, creating a new one locks out the host too."
        )
    elif not names:
        return {"lines": [f"The certificates of {few(hosts)} stay valid, because another host has the same name."]}
    elif missed:
        problem = f"is not locked out yet on {few(missed)}, which could not be updated."
        remedy = "Run deploy or the ovn_pki role there as soon as possible."
    else:
        return {"lines": [f"All database servers reject the previous certificates of {few(hosts)}."]}
    warnings = [Diagnostic("removed_host_has_access", host, problem, remedy) for host in hosts]
    return {"lines": [f"{few(hosts)}: {problem} {remedy}"], "warnings": warnings}


def _is_updated(result: Mapping[str, Any]) -> bool:
    return not (result.get("unreachable") or result.get("failed") or result.get("skipped"))
