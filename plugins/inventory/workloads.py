# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An inventory of the workloads in the Northbound."""

from __future__ import annotations

DOCUMENTATION = r"""
name: workloads
short_description: Northbound workloads as hosts
version_added: 1.0.0
description:
  - Reads the ports of virtual machines and containers from the Northbound, and adds them to the C(ovn_workloads) group.
    Ports of routers, physical networks and the like are not workloads.
  - The name of the inventory file must end in C(ovn.yml) or C(ovn.yaml).
  - The C(ovn_port) variable describes each host's port, with the keys C(name), C(switch), C(switch_external_ids),
    C(macs), C(ips), C(up), C(enabled), C(port_groups), C(options) and C(external_ids).
  - The plugin sets C(ansible_host) and creates additional groups only if you set O(network).
  - Tenants often choose names and C(external_ids), so Ansible does not evaluate these strings as templates. In
    O(compose), variables that begin with C(ansible_) receive only strings that consist of letters, digits and
    C(_./:@+-). Always use a C(prefix) in O(keyed_groups); otherwise, a tenant can add hosts to any group.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - ansible.builtin.constructed
  - ansible.builtin.inventory_cache
  - northbound.ovn._plugin_connection
  - northbound.ovn._plugin_connection.northbound
options:
  plugin:
    description: The name of this plugin.
    type: str
    required: true
    choices: [northbound.ovn.workloads]
  hostname:
    description:
      - Source of the inventory hostname, either V(name) or a key of C(external_ids). A port without the key keeps its
        own name.
      - Tenants often control these keys. Therefore, if a name from such a key matches a host from another inventory
        source, O(compose) does not set that host's connection variables from the port.
      - If two ports have the same name in this key, or if the name refers to a group or to the control node, such as
        C(localhost), the plugin warns and uses the port name instead.
      - Characters other than letters, digits, C(_), C(.) and C(-) become C(_).
    type: str
    default: name
  network:
    description:
      - Name of a network created by M(northbound.ovn.network), such as V(shop). The plugin reads only this network's
        workloads.
      - The workloads are added to the groups C(shop), C(shop_subnet_NAME) for their subnet, and C(shop_NAME) for each
        security group. Characters other than letters and digits become C(_).
      - C(ansible_host) is the floating IP, or else the workload's own address. With O(jump), it is always the
        workload's own address.
      - A workload is ignored with a warning if an earlier inventory source defines a host with the same name, or if a
        connection to its address could reach another workload.
    type: str
    version_added: 1.0.0
  ssh:
    description:
      - Read the Northbound over SSH on this central host, so that the control node needs no certificate and no open
        port.
      - Specify the C(ssh) arguments, such as V(root@192.0.2.1) or V(-p 2222 admin@central1). The login must work
        without a password. Users other than root also need passwordless sudo.
    type: str
    version_added: 1.0.0
  jump:
    description:
      - Connect to the workloads through this port of O(network). No machine may use the jump port, and the workloads'
        security groups must allow SSH from it. The jump port can reach whatever a workload in its subnet can reach, and
        is not added to the inventory.
      - The plugin sets C(ansible_ssh_common_args) and C(ansible_control_path) for this. Put your own options into
        C(ansible_ssh_args). In C(known_hosts), a workload appears as its address followed by a dot and O(network),
        since networks can have the same addresses.
    type: str
    version_added: 1.0.0
  jump_host:
    description: The chassis that hosts the O(jump) port while Ansible is connected, in the same format as O(ssh). The
      default is the value of O(ssh). C(ovn_controller_jump) must be enabled on this chassis.
    type: str
    version_added: 1.0.0
seealso:
  - module: northbound.ovn.network
  - module: northbound.ovn.logical_switch_port
"""

EXAMPLES = r"""
# workloads.ovn.yml: hosts grouped by switch and port group, for instance switch_web and group_databases
plugin: northbound.ovn.workloads
remotes: ["ssl:192.0.2.1:6641", "ssl:192.0.2.2:6641", "ssl:192.0.2.3:6641"]
private_key: /etc/ovn/tls/key.pem
certificate: /etc/ovn/tls/cert.pem
ca_cert: /etc/ovn/tls/ca.pem
keyed_groups:
  - key: ovn_port.switch
    prefix: switch
  - key: ovn_port.port_groups
    prefix: group
compose:
  ansible_host: ovn_port.ips[0] # if the control node reaches the logical network

# The workloads of one network, in groups such as shop_web. Ansible logs in from the workload admin, which exists only
# for this.
# plugin: northbound.ovn.workloads
# network: shop
# ssh: root@192.0.2.1
# jump: admin

# With OpenStack, ports and networks have the names of Neutron
# plugin: northbound.ovn.workloads
# hostname: neutron:port_name
# keyed_groups:
#   - key: ovn_port.switch_external_ids['neutron:network_name']
#     prefix: network
"""

import hashlib
import shlex
from contextlib import closing
from typing import Any

from ansible.errors import AnsibleParserError
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.inventory import RowInventory


class InventoryModule(RowInventory):
    """The `workloads` inventory plugin."""

    NAME = "northbound.ovn.workloads"
    GROUP = "ovn_workloads"
    VARIABLE = "ovn_port"

    def host(self, row: dict[str, Any]) -> str:
        return str(row["external_ids"].get(self.get_option("hostname")) or row["name"])

    def read(self) -> list[dict[str, Any]]:
        from ansible_collections.northbound.ovn.plugins.module_utils._task.module import northbound
        from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ssh import RemoteNorthbound
        from ansible_collections.northbound.ovn.plugins.plugin_utils._task.workloads import workloads

        if self.get_option("ssh"):
            remote: Any = RemoteNorthbound(
                self.get_option("ssh"), self.get_option("remotes"), self.get_option("timeout")
            )
            return workloads(remote)
        with closing(northbound({**self.get_options(), "leader_only": False})) as client:
            return workloads(client)

    def select(self, rows: list[dict[str, Any]]) -> list[dict[str, Any]]:
        from ansible_collections.northbound.ovn.plugins.plugin_utils._task.logins import logins

        network = self.get_option("network")
        self._proxy = self._proxy_arguments()
        self._logins = logins(rows, network, self.get_option("jump")) if network else {}
        groups = set()
        for login in self._logins.values():
            groups.update(login.groups)
        for group in sorted(groups):
            self._warn_if_shared(group, network)
            self.inventory.add_group(group)
        return [row for row in rows if not network or row["name"] in self._logins]

    def _warn_if_shared(self, group: str, network: str) -> None:
        """Warn if an earlier source has filled a group with workloads of another network.

        `shop_web` can be a group of the network `shop`, or the network `shop-web`.
        """
        from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
        from ansible_collections.northbound.ovn.plugins.module_utils._ovn.tables.columns import OWNER_KEY

        hosts = self.inventory.groups[group].hosts if group in self.inventory.groups else []
        owners = {
            host.vars[self.VARIABLE]["external_ids"].get(OWNER_KEY) for host in hosts if self.VARIABLE in host.vars
        }
        for other in sorted(owners - {network, None}):
            message = f"The group {group} has workloads of the networks {other!r} and {network!r}."
            warning = Diagnostic("inventory_group_shared", "", message, "Use their inventories in separate runs.")
            self.display.warning(warning.line)

    def refusal(self, host: str, row: dict[str, Any]) -> str:
        if not self._logins:
            return ""
        if host in self.inventory.hosts:
            return f"another inventory source has the host {host!r}"
        return self._logins[row["name"]].problem

    def add_defaults(self, host: str, row: dict[str, Any]) -> None:
        if not self._logins:
            return
        login = self._logins[row["name"]]
        for group in login.groups:
            self.inventory.add_child(group, host)
        self.inventory.set_variable(host, "ansible_host", login.address)
        if self._proxy:
            # Ansible would share one connection between workloads of different networks that have the same address.
            digest = hashlib.sha256(f"{self._proxy} {login.address}".encode()).hexdigest()[:12]
            self.inventory.set_variable(host, "ansible_control_path", f"%(directory)s/{digest}-%%p-%%r")
            # Likewise, they would share one entry of known_hosts.
            alias = shlex.join(["-o", f"HostKeyAlias={login.address}.{self.get_option('network')}"])
            self.inventory.set_variable(host, "ansible_ssh_common_args", f"{self._proxy} {alias}")

    def _proxy_arguments(self) -> str:
        """Return the arguments of ssh that the option `jump` needs."""
        from ansible_collections.northbound.ovn.plugins.plugin_utils._task.ssh import proxy_arguments

        jump = self.get_option("jump")
        option = "jump_host" if self.get_option("jump_host") else "ssh"
        if not jump:
            if option == "jump_host":
                raise AnsibleParserError("jump_host: needs jump, the port from which Ansible connects")
            return ""
        if not self.get_option("network") or not self.get_option(option):
            raise AnsibleParserError(f"jump: {jump} needs network, and a chassis as jump_host or ssh")
        return proxy_arguments(option, self.get_option(option), jump)
