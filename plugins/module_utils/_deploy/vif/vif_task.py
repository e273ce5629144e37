# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module vif does: plug an interface into the bridge and configure its device, or unplug it."""

from __future__ import annotations

import time
from collections.abc import Callable, Iterable, Mapping
from contextlib import closing
from dataclasses import dataclass, replace
from typing import Any, Optional

from ..._base.diagnostic import Diagnostic, Gate
from ..._base.errors import NotFound, TaskError, Timeout
from ..._base.ovsdb.client import Client, Select
from ..._base.ovsdb.connection import Tls
from ..._base.ovsdb.poll import poll
from ..._base.program.run import Run
from ..._base.time_limit import wait_until
from ..ovs import controller_status, interfaces, snapshot
from . import link, other_chassis, resolver, vif_port
from .devices import Devices
from .ingress_filter import IngressFilter
from .port_settings import Port
from .vif import Vif, absent, again, find, present

_RELEASE = 5  # seconds in which a chassis releases a port whose interface was just removed


def _wait_installed(client: Client, vif: Vif, before: str | None) -> dict[str, str]:
    """Wait until ovn-controller reports that the flows of the port are installed.

    :param before: the time of a previous installation, which does not count.
    """
    select = Select("Interface", (("name", "==", vif.name),), ("external_ids",))
    keys: dict[str, str] = {}

    def installed() -> bool:
        rows = client.select(select)[0]
        keys.clear()
        keys.update(rows[0]["external_ids"][1] if rows else {})
        return keys.get("ovn-installed") == "true" and (before is None or keys.get("ovn-installed-ts") != before)

    def timed_out() -> TaskError:
        return Timeout(
            (
                f"ovn-controller did not install the flows of {vif.iface_id} in time. Check that a logical switch "
                "port of this name exists, that requested-chassis allows this chassis, "
                "and that ovn-controller is connected (ovn-appctl -t ovn-controller connection-status)."
            ),
            option="iface_id",
            table="Interface",
            column="external_ids",
            object=vif.name,
        )

    poll(client, installed, timed_out)
    return keys


def _has_lost_device(client: Client, vif: Vif, devices: Devices) -> bool:
    """Whether Open vSwitch still uses a device that was recreated, or that ended with its network namespace."""
    if vif.kind == "internal":
        return find(client, vif).interface is not None and devices.find(vif.name, vif.link.netns)[0] is None
    if vif.kind or devices.receives(vif.name):
        return False
    found = find(client, vif)
    return found.interface is not None and found.userspace


@dataclass
class VifTask:
    """One run of the module. `client` is connected to the database of Open vSwitch."""

    client: Client
    devices: Devices
    run: Run
    params: Mapping[str, Any]
    tls: Optional[Tls]
    check_mode: bool
    show_warnings: Callable[[Iterable[Diagnostic]], None]
    is_accepted: Callable[[Diagnostic], bool]
    gate: Gate

    def apply(self, vif: Vif) -> dict[str, Any]:
        """Bring the interface into the state of the options, and return the module's result."""
        if self.params["state"] == "absent":
            return self._with_resolver(vif, Port(), self._unplug(vif))
        if self.params["port"] and vif.kind == "internal":
            return self._plug_port(vif)
        return self._plug(vif)

    def _refuse_harm(self, vif: Vif) -> None:
        """Refuse to connect a workload that would reach this host, or take a port that runs elsewhere."""
        rows = find(self.client, vif)
        has_port = rows.interface and rows.interface["external_ids"].get("iface-id") == vif.iface_id
        if has_port and not _has_lost_device(self.client, vif, self.devices):
            return
        if not vif.kind and rows.userspace:
            IngressFilter(self.devices, vif.name).require()
        conflict = self._conflict_with_other_chassis(vif.iface_id)
        if conflict:
            self.gate([conflict])
            self.show_warnings([conflict])

    def _conflict_with_other_chassis(self, port: str) -> Optional[Diagnostic]:
        """Return the warning about a port that another chassis has, and does not release within seconds."""
        status = controller_status.local_status(self.client)
        patience = min(_RELEASE, self.params["timeout"] / 3)

        def read() -> Optional[Diagnostic]:
            with closing(vif_port.southbound(self.run, status, port, self.tls, patience)) as southbound:
                return other_chassis.conflict(southbound, port, status.external_ids.get("system-id", ""))

        def is_decided(conflict: Optional[Diagnostic]) -> bool:
            return conflict is None or self.check_mode or self.is_accepted(conflict)

        try:
            return wait_until(read, time.monotonic() + patience, 0.5, is_decided)
        except TaskError:  # with iface_id, a workload can be connected while the Southbound is down
            return None

    def _protect_host(self, vif: Vif, wanted: bool) -> bool:
        """Add or remove the ingress filter of a device, and return whether it had one before."""
        ingress_filter = IngressFilter(self.devices, vif.name)
        had_filter = ingress_filter.is_set() if wanted else ingress_filter.exists()
        if not self.check_mode and wanted != ingress_filter.exists():
            if wanted:
                self.show_warnings(filter(None, [ingress_filter.add()]))
            else:
                ingress_filter.remove()
        return had_filter

    def _plug(self, vif: Vif) -> dict[str, Any]:
        """Create and configure the interface and its device."""
        is_system_device = not vif.kind
        if is_system_device and self.devices.read("", vif.name) is None:
            raise NotFound(
                f"this host has no device {vif.name}",
                option="name",
                remedy="create it first, or use type internal",
                object=vif.name,
            )
        self._refuse_harm(vif)
        changed, done, earlier_installation = self._add(vif)
        row = dict(done.row)
        before = dict(done.before)
        after = dict(done.after)

        had_filter = needs_filter = False
        if is_system_device:
            needs_filter = find(self.client, vif).userspace
            had_filter = self._protect_host(vif, needs_filter)
        if not vif.socket and self._configure(vif, row, before, after):
            changed = True
        if had_filter or needs_filter:
            if before:
                before["ingress_filter"] = had_filter
            after["ingress_filter"] = needs_filter
        if had_filter != needs_filter:
            changed = True
        if self.params["wait_installed"] and not self.check_mode:
            row["external_ids"] = _wait_installed(self.client, vif, earlier_installation)
        return {"changed": changed, "row": row, "diff": {"before": before, "after": after}}

    def _add(self, vif: Vif) -> tuple[bool, snapshot.Attempt, Optional[str]]:
        """Add the interface to its bridge, or change its keys.

        :returns: whether rows changed, the transaction, and when ovn-controller installed the flows of another logical
            port that the interface had before.
        """
        stale = _has_lost_device(self.client, vif, self.devices)
        if stale:
            _changed, removed = self._remove(vif)
            vif = again(vif, removed.before["external_ids"])
        earlier_installation = None

        def attempt() -> snapshot.Attempt:
            nonlocal earlier_installation
            rows = find(self.client, vif)
            if stale:  # still there in check mode
                rows = replace(rows, interface=None, port=None)
            same_port = rows.interface and rows.interface["external_ids"].get("iface-id") == vif.iface_id
            earlier_installation = None if same_port else rows.installed_ts
            return present(vif, rows)

        changed, done = snapshot.change(self.client, attempt, f"ansible northbound.ovn.vif {vif.name}", self.check_mode)
        if changed and not self.check_mode:
            snapshot.wait_applied(self.client)
            interfaces.refuse_broken(interfaces.read(self.client, [vif.name]), "name")
        return changed, done, earlier_installation

    def _configure(self, vif: Vif, row: dict[str, Any], before: dict[str, Any], after: dict[str, Any]) -> bool:
        """Configure the device in the kernel, add it to the result and the diff, and return whether it changed."""
        now, stale = self.devices.find(vif.name, vif.link.netns)
        if now is None and not self.check_mode:
            raise NotFound(
                f"Open vSwitch did not create the device {vif.name}",
                option="name",
                remedy="see /var/log/openvswitch/ovs-vswitchd.log",
                object=vif.name,
            )
        commands, then = link.plan(vif.name, vif.link, now or link.Device(), self.devices.namespaces())
        if stale:
            commands.insert(0, link.delete(vif.name, vif.link.netns or ""))
        if not self.check_mode:
            self.devices.run(commands)
        if now and before:
            before.update(now.to_diff(vif.link))
        after.update(then.to_diff(vif.link))
        for name, value in vars(then).items():
            if value is not None:
                row[name] = list(value) if isinstance(value, tuple) else value
        return bool(commands)

    def _remove(self, vif: Vif) -> tuple[bool, snapshot.Attempt]:
        """Remove the interface from its bridge."""
        changed, done = snapshot.change(
            self.client,
            lambda: absent(find(self.client, vif)),
            f"ansible northbound.ovn.vif {vif.name}",
            self.check_mode,
        )
        if changed and not self.check_mode:
            snapshot.wait_applied(self.client)
        return changed, done

    def _unplug(self, vif: Vif) -> dict[str, Any]:
        """Remove the interface from its bridge, and its namespace if nothing else is in it."""
        changed, done = self._remove(vif)
        before = dict(done.before)
        if changed and self._protect_host(vif, wanted=False):
            before["ingress_filter"] = True
        netns = vif.link.netns
        if netns and netns in self.devices.namespaces() and self.devices.contains_only(netns, vif.name):
            changed = True
            before["netns"] = netns
            if not self.check_mode:
                self.devices.run([["netns", "delete", netns]])
        return {"changed": changed, "row": {}, "diff": {"before": before, "after": {}}}

    def _plug_port(self, vif: Vif) -> dict[str, Any]:
        """Create an internal interface with the settings of its port."""
        status = controller_status.local_status(self.client)
        try:
            port = vif_port.find_port(
                self.run, status, vif.iface_id, self.tls, self.params["timeout"], wait=not self.check_mode
            )
        except NotFound as missing:
            if not self.check_mode:
                raise
            consequence = "The task fails unless an earlier one creates the port; the diff lacks its settings."
            self.show_warnings([Diagnostic("row_assumed", "", f"{missing.message}. {consequence}")])
            return self._plug(vif)
        result = self._plug(replace(vif, link=vif_port.complete(vif.link, port, vif.iface_id)))
        return self._with_resolver(vif, port, result)

    def _with_resolver(self, vif: Vif, port: Port, result: dict[str, Any]) -> dict[str, Any]:
        """Write the DNS settings of a port, remove other files of the interface, and add both to the result."""
        now = resolver.own_files(vif.name)
        wanted = resolver.wanted_files(now, vif.link.netns or "", port.dns, port.domains)
        if not self.check_mode:
            resolver.write(vif.name, now, wanted)
        diff = {"before": {**result["diff"]["before"], **now}, "after": {**result["diff"]["after"], **wanted}}
        return {**result, "changed": result["changed"] or now != wanted, "diff": diff}
