# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files on hosts without an installation record: those of releases that kept none, and of hosts that have lost it."""

from __future__ import annotations

import glob
import os
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from . import files
from .model import ListPart, RoleList


class ObsoleteFiles(NamedTuple):
    """Files that no role installs anymore. A host can have them although it has a record.

    :param removed_with: for the name of a list, the part whose task removes them.
    :param importers: the programs whose old versions import them. Current versions import `ovn_chassis` instead.
    """

    removed_with: Mapping[str, str]
    paths: Sequence[str]
    importers: Sequence[str] = ()

    def existing(self, root: str) -> list[str]:
        """Return the paths that the host has."""
        return [root + path for path in self.paths if os.path.lexists(root + path)]

    def is_in_use(self, root: str, replaced: Collection[str]) -> bool:
        """Return whether an old program will still import the files after a task has replaced these paths."""
        for importer in self.importers:
            path = root + importer
            if path in replaced or not os.path.isfile(path):
                continue
            if b"ovn_chassis" not in files.content_of(path):
                return True
        return False


# Frozen: a file that leaves a role's list today is removed through the record.
OBSOLETE = (
    ObsoleteFiles(
        removed_with={"ovn_controller": "controller", "ovn_kubernetes": "node"},
        paths=(
            "/usr/local/libexec/ovn/attachments.py",
            "/usr/local/libexec/ovn/chassis.py",
            "/usr/local/libexec/ovn/cni.py",
            "/usr/local/libexec/ovn/databases.py",
            "/usr/local/libexec/ovn/devices.py",
            "/usr/local/libexec/ovn/links.py",
            "/usr/local/libexec/ovn/port_settings.py",
            "/usr/local/libexec/ovn/workload.py",
        ),
        importers=(
            "/usr/local/libexec/ovn/cni_plugin.py",
            "/usr/local/libexec/ovn/docker_driver.py",
            "/usr/local/libexec/ovn/ingress_filter.py",
            "/usr/local/libexec/ovn/jump.py",
            "/usr/local/libexec/ovn/kubernetes_node.py",
            "/usr/local/libexec/ovn/libvirt_ports.py",
            "/usr/local/libexec/ovn/podman_driver.py",
        ),
    ),
    ObsoleteFiles(
        removed_with={"ovn_controller": "uplinks"},
        paths=(
            "/usr/local/lib/ovn-uplinks/uplink_chains.py",
            "/usr/local/lib/ovn-uplinks/uplink_conntrack.py",
            "/usr/local/lib/ovn-uplinks/uplink_firewalld.py",
            "/usr/local/lib/ovn-uplinks/uplink_firewalls.py",
            "/usr/local/lib/ovn-uplinks/uplink_forwarding.py",
            "/usr/local/lib/ovn-uplinks/uplink_links.py",
            "/usr/local/lib/ovn-uplinks/uplink_rules.py",
            "/usr/local/lib/ovn-uplinks/uplink_steps.py",
        ),
    ),
    ObsoleteFiles(
        removed_with={"ovn_databases": "backup", "ovn_databases_ovn_interconnect": "backup"},
        paths=("/usr/local/lib/ovn-backup.sh",),
    ),
    ObsoleteFiles(removed_with={"ovn_bgp": "bird"}, paths=("/run/ovn-bgp/bird.conf",)),  # it contains passwords
)

# All that any release installs. The roles still use most of these paths, so only the remove playbook deletes them.
UNRECORDED = (
    "/etc/apt/apt.conf.d/52northbound-ovn",
    "/etc/needrestart/conf.d/northbound-ovn.conf",
    "/etc/cni/net.d/05-northbound-ovn-cluster.conflist",
    "/etc/cni/net.d/80-northbound-ovn.conflist",
    "/etc/default/ovn-host",
    "/etc/sysconfig/ovn-controller",
    "/etc/systemd/system/northbound-ovn-guard.service",
    "/etc/systemd/system/nftables.service.d/northbound-ovn.conf",
    "/etc/systemd/system/openvswitch-ipsec.service.d/northbound.conf",
    "/etc/systemd/system/ovn-backup@.service",
    "/etc/systemd/system/ovn-backup@.timer",
    "/etc/systemd/system/ovn-bgp.service",
    "/etc/systemd/system/ovn-controller.service.d/northbound*.conf",
    "/etc/systemd/system/ovn-controller-vtep.service",
    "/etc/systemd/system/ovn-docker.service",
    "/etc/systemd/system/ovn-docker.socket",
    "/etc/systemd/system/ovn-evpn@.service",
    "/etc/systemd/system/ovn-frr-*.service",
    "/etc/systemd/system/ovn-ic.service.d/northbound.conf",
    "/etc/systemd/system/ovn-ingress-filter.service",
    "/etc/systemd/system/ovn-ipsec-policy.service",
    "/etc/systemd/system/ovn-kubernetes.service",
    "/etc/systemd/system/ovn-kubernetes-node.service",
    "/etc/systemd/system/ovn-libvirt.service",
    "/etc/systemd/system/ovn-metrics.service",
    "/etc/systemd/system/ovn-metrics.timer",
    "/etc/systemd/system/ovn-northd.service.d/northbound.conf",
    "/etc/systemd/system/ovn-ovsdb-server-*.service.d/northbound.conf",
    "/etc/systemd/system/ovn-ovsdb-server-*.service",
    "/etc/systemd/system/ovn-underlay.service",
    "/etc/systemd/system/ovn-uplinks.service",
    "/etc/systemd/system/ovn-watcher.service",
    "/etc/systemd/system/ovs-vswitchd.service.d/northbound.conf",
    "/etc/systemd/system/pvenetcommit.service.d/northbound-ovn.conf",
    "/etc/apparmor.d/abstractions/frr.d/northbound-ovn",
    "/etc/ovn-bgp.conf",
    "/etc/ovn-frr.conf",
    "/etc/ovn/kubernetes.json",
    "/etc/ovn/kubernetes.kubeconfig",
    "/opt/cni/bin/northbound-ovn",
    "/usr/lib/ocf/resource.d/northbound/ovndb-servers",
    "/usr/local/lib/ovn-active-backup.sh",
    "/usr/local/lib/ovn-backup.sh",
    "/usr/local/lib/ovn-kubernetes.pyz",
    "/usr/local/lib/ovn-underlay.py",
    "/usr/local/lib/ovn-uplinks",
    "/usr/local/lib/ovn-watcher",
    "/usr/local/lib/ovn_metrics.py",
    "/usr/local/libexec/netavark/ovn",
    "/usr/local/libexec/ovn",
    "/usr/local/sbin/ovn-backup.sh",
    "/var/lib/ovn-underlay",
)


def unrecorded_list(root: str) -> RoleList:
    """Return a list with the paths of `UNRECORDED` that the host has."""
    paths = []
    for pattern in UNRECORDED:
        paths += glob.glob(glob.escape(root) + pattern)
    return RoleList("unrecorded", [ListPart("files", wanted=False, leftovers=paths)])
