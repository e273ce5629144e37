# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventories of a site that another system has deployed: one to adopt it, and one to examine it as it is."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple

from ansible_collections.northbound.ovn.plugins.module_utils._base.addresses import split_remote
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.cluster.member import database

from .addresses import remotes
from .cluster.transport import client_protocols

Row = dict[str, Any]

_REMOTES_VARIABLES = {"OVN_Northbound": "ovn_nb_remotes", "OVN_Southbound": "ovn_sb_admin_remotes"}
_TLS_SOURCES = ("ovn-controller", "ovn-northd", "OVN_Northbound", "Open_vSwitch")
_OWN_CA_CERT = "/etc/ovn/tls/ca.pem"
_LISTENER = re.compile(r"p(?P<protocol>tcp|ssl):(?P<port>\d+)(?::\[?(?P<address>[\da-fA-F:.]*)\]?)?")
# Ansible reads an inventory as templates, and these values come from the hosts.
_PLAIN = re.compile(r"[\w.:/@\[\]-]*")


class FoundHost(NamedTuple):
    """A host as internal_process_info describes it.

    :param daemons: by the name of their database, or else of their program.
    :param settings: those of ovn-controller.
    """

    name: str
    daemons: Mapping[str, Row]
    settings: Mapping[str, str]
    has_incus: bool

    @property
    def servers(self) -> list[Row]:
        return [self.daemons[name] for name in _REMOTES_VARIABLES if name in self.daemons]

    @property
    def tls_files(self) -> Mapping[str, str]:
        found = (self.daemons.get(name, {}).get("tls_files") for name in _TLS_SOURCES)
        return next(filter(None, found), {})


class FoundSite:
    """The hosts of a running site, in the groups of an inventory."""

    def __init__(self, hosts: Sequence[FoundHost]) -> None:
        self.central = [host for host in hosts if host.servers]
        self._chassis = [host for host in hosts if "ovn-controller" in host.daemons]
        self._servers = [server for host in self.central for server in host.servers]

    def inventory(self) -> Row:
        """Return the inventory for the playbooks that change the site."""
        variables = self._variables()
        ca_cert = self.central[0].tls_files.get("ca_cert") if self.central else None
        if variables["ovn_tls"] and ca_cert not in (None, _OWN_CA_CERT):
            variables["ovn_pki_import_ca_cert"] = ca_cert
        return {"all": {"vars": variables, "children": self._groups(lambda _host: {})}}

    def trial_inventory(self) -> Row:
        """Return an inventory with the existing ports and certificates, which `deploy` would misuse."""
        roles = [listener["role"] for server in self._servers for listener in server.get("listeners") or ()]
        variables = {
            **self._variables(),
            "ovn_take_over_trial": True,
            "ovn_pki_mode": "provided",
            "ovn_databases_rbac": any(roles),
            "ovn_databases_backup": False,
        }
        for name, variable in _REMOTES_VARIABLES.items():
            variables[variable] = [_remote(server) for server in self._servers if server["database"] == name]
        return {"all": {"vars": variables, "children": self._groups(_tls_variables)}}

    def unsafe_values(self) -> Iterator[str]:
        """Name the values of host variables that Ansible could read as a template."""
        for group in self._groups(_tls_variables).values():
            for host, variables in group["hosts"].items():
                yield from _unsafe_values(host, variables)

    def _variables(self) -> Row:
        variables: Row = {"ovn_tls": self._uses_tls(), "ovn_firewall_refuse": "nobody"}
        if any(server["address"] is None for server in self._servers):
            variables["ovn_databases_mode"] = "standalone"
        return variables

    def _uses_tls(self) -> bool:
        """Clients can use TLS while Raft does not."""
        if any("ssl" in client_protocols(server) for server in self._servers):
            return True
        in_use = [server["address"] or "" for server in self._servers]
        in_use += [host.settings.get("ovn-remote", "") for host in self._chassis]
        return any(remote.startswith("ssl:") for remote in in_use)

    def _groups(self, more: Callable[[FoundHost], Row]) -> Row:
        groups = {
            "ovn_central": {"hosts": {host.name: _central_variables(host) | more(host) for host in self.central}},
            "ovn_chassis": {"hosts": {host.name: _chassis_variables(host) | more(host) for host in self._chassis}},
        }
        clients: Row = {host.name: {} for host in self._chassis if host.has_incus}
        if clients:
            groups["ovn_clients"] = {"hosts": clients}
        return groups


def _central_variables(host: FoundHost) -> Row:
    for server in host.servers:
        if server["address"]:
            return {"ovn_address": split_remote(server["address"])[0]}
    return {}


def _chassis_variables(host: FoundHost) -> Row:
    """The role leaves all other settings as they are."""
    variables = {
        "ovn_system_id": host.settings.get("system-id", ""),
        "ovn_controller_encap_ips": host.settings.get("ovn-encap-ip", "").split(","),
        "ovn_controller_encap_types": host.settings.get("ovn-encap-type", "").split(","),
        "ovn_controller_datapath": host.settings.get("ovn-bridge-datapath-type") or "system",
    }
    if variables["ovn_controller_datapath"] == "netdev":
        variables["ovn_controller_underlay_bridge"] = ""  # the host already has one
    return variables


def _tls_variables(host: FoundHost) -> Row:
    return {f"ovn_tls_{name}": path for name, path in host.tls_files.items()}


def _remote(server: Row) -> str:
    """Return where a central host reaches a server, if possible without an RBAC role."""
    for listener in sorted(server.get("listeners") or (), key=lambda listener: listener["role"]):
        target = _LISTENER.fullmatch(listener["targets"][0])
        if not target:
            continue
        address = target["address"] or ""
        if not address.strip("0.:"):  # it listens on all addresses
            address = split_remote(server["address"])[0] if server["address"] else "127.0.0.1"
        return remotes([address], int(target["port"]), tls=target["protocol"] == "ssl")[0]
    return f"unix:{database(server['database']).socket}"


def _unsafe_values(host: str, variables: Row) -> Iterator[str]:
    for name, value in variables.items():
        for text in value if isinstance(value, list) else [value]:
            if not _PLAIN.fullmatch(text):
                yield (
                    f"{host}: {name} would be {text!r}, which an inventory cannot have. "
                    "Correct the address or the settings of ovn-controller."
                )
