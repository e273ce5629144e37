# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keep the packets of a workload from its host.

The userspace datapath only reads a copy of each packet of a device. The host's kernel receives the packet as well, past
all ACLs, unless an ingress filter drops it afterwards. The role ovn_controller sets the same filter.
"""

from __future__ import annotations

from contextlib import suppress

from ..._base.diagnostic import Diagnostic
from ..._base.errors import TaskError
from ..._base.untrusted_files import read_text
from .devices import Devices

FILTER = ("ingress", "pref", "6642")  # the preference marks the filter
DROP = ("handle", "1", "bpf", "direct-action", "bytecode", "1,6 0 0 2")  # "return TC_ACT_SHOT" in classic BPF
WITHOUT_FILTER = (("ipv4", "rp_filter", "1"), ("ipv4", "arp_ignore", "8"), ("ipv6", "disable_ipv6", "1"))
_REMEDY = "install tc (iproute2, or iproute-tc on Enterprise Linux) and the kernel modules sch_ingress and cls_bpf"


def _commands(device: str) -> list[list[str]]:
    """Return the arguments of tc that add the qdisc and the filter. Open vSwitch would delete the qdisc "ingress"."""
    return [["qdisc", "add", "dev", device, "clsact"], ["filter", "replace", "dev", device, *FILTER, *DROP]]


class IngressFilter:
    """The filter of one device."""

    def __init__(self, devices: Devices, device: str) -> None:
        self._tc = devices.tc
        self._try_tc = devices.try_tc
        self._device = device

    def require(self) -> None:
        """Fail if this host cannot add the filter. This changes nothing."""
        errors = self._try_tc(_commands("lo"))
        if errors:
            raise TaskError(
                f"this host cannot add an ingress filter ({errors}), so the workload on {self._device} would reach "
                "the host, bypassing all ACLs",
                option="type",
                remedy=f"{_REMEDY}, or use type internal",
                object=self._device,
            )

    def is_set(self) -> bool:
        """Whether the device has the filter, or the sysctls that replace it."""
        return self.exists() or not self._missing_sysctls()

    def exists(self) -> bool:
        """Whether the device has the filter."""
        return "bytecode" in self._tc(["filter", "show", "dev", self._device, *FILTER])[1]

    def add(self) -> Diagnostic | None:
        """Add the filter. If the host cannot filter a connected device, set sysctls instead, and return a warning."""
        add_qdisc, add_filter = _commands(self._device)
        self._tc(add_qdisc)  # it may exist
        status, _output, errors = self._tc(add_filter)
        if not status:
            return None
        for path, value in self._missing_sysctls():
            with open(path, "w", encoding="utf-8") as setting:
                setting.write(value)
        return Diagnostic(
            "no_ingress_filter",
            self._device,
            f"no ingress filter ({errors.strip()}), so only sysctls keep the packets of the workload from this host",
            _REMEDY,
        )

    def remove(self) -> None:
        """Remove the filter."""
        self._tc(["filter", "delete", "dev", self._device, *FILTER, "bpf"])

    def _missing_sysctls(self) -> list[tuple[str, str]]:
        missing = []
        for family, name, value in WITHOUT_FILTER:
            path = f"/proc/sys/net/{family}/conf/{self._device}/{name}"
            with suppress(FileNotFoundError):  # a kernel without IPv6
                if read_text(path).strip() != value:
                    missing.append((path, value))
        return missing
