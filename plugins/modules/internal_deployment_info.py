#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

from __future__ import annotations

DOCUMENTATION = r"""
module: internal_deployment_info
short_description: "Internal: Compare a chassis with its settings"
version_added: 1.0.0
description:
  - Reports how a chassis differs from its settings. C(deploy) skips the roles of a host without differences.
  - Fails if the settings contradict each other, do not fit the host, or would disconnect the running chassis.
author:
  - The northbound.ovn authors (@northbound-ovn)
requirements:
  - the Python packages C(ovs) and C(netaddr) on the host, to compare the configuration of Open vSwitch
options:
  settings:
    description: The role's variables without the C(ovn_controller_) prefix, and the default route facts.
    type: dict
    required: true
  host_certificate:
    description: Options of M(northbound.ovn.tls_info) with which the host's certificate is checked.
    type: dict
  private_key:
    description: Path of the private key with which ovn-controller connects to the Southbound.
    type: path
  certificate:
    description: Path of the certificate for O(private_key).
    type: path
  ca_cert:
    description: Path of the CA certificate of the Southbound.
    type: path
  db:
    description: Remote of the host's Open vSwitch database.
    type: str
    default: unix:/var/run/openvswitch/db.sock
  timeout:
    description: Seconds to wait for the databases.
    type: int
    default: 30
extends_documentation_fragment:
  - northbound.ovn._attributes.info
  - northbound.ovn._roles
  - northbound.ovn._warnings
  - northbound.ovn._internal
"""

EXAMPLES = r"""
- name: Compare the chassis with its settings
  northbound.ovn.internal_deployment_info:
    settings:
      system_id: h1
      sb_remotes: [ssl:192.0.2.11:6642]
      encap_types: [geneve]
    private_key: /etc/ovn/tls/key.pem
    certificate: /etc/ovn/tls/cert.pem
    ca_cert: /etc/ovn/tls/ca.pem
  register: chassis
"""

RETURN = r"""
differences:
  description: Reasons to run the roles, under C(certificate), C(firewall) and C(chassis).
  returned: success
  type: dict
features:
  description: The features whose tasks have to run, among V(dpdk), V(offload), V(uplinks) and V(remove_uplinks).
  returned: success
  type: list
  elements: str
faulty_services:
  description: The services that have to restart, because the host lacks what they set up.
  returned: success
  type: list
  elements: str
unwanted_parts:
  description: The parts of O(lists) that the host has, but that are not wanted.
  returned: success
  type: list
  elements: str
has_fingerprints:
  description: Whether the host has stored the fingerprints of an earlier run.
  returned: success
  type: bool
fingerprints:
  description: The fingerprints to store when O(roles) have completed.
  returned: success
  type: list
  elements: str
complete:
  description: Whether the host has C(netaddr). Without it, the action plugin checks the settings instead.
  returned: success
  type: bool
new:
  description: Whether ovn-controller neither runs nor has the settings of the role.
  returned: success
  type: bool
running:
  description: Whether ovn-controller is running.
  returned: success
  type: bool
options:
  description: Options with which M(northbound.ovn.chassis) configures the host.
  returned: success
  type: dict
plan:
  description: The settings that follow from the host's variables and state.
  returned: success
  type: dict
diagnostics:
  description: The warnings that were not accepted, each with C(code), C(object), C(message) and C(remedy).
  returned: if there are such warnings
  type: list
  elements: dict
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import importlib.util
import os
from typing import Any

from ansible.module_utils.basic import AnsibleModule
from ansible_collections.northbound.ovn.plugins.module_utils._base.program.run import Run
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.chassis import chassis_plan
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare import chassis, host, host_facts
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.compare.roles import ROLES_SPEC, RoleComparison
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.difference import (
    Difference,
    DifferenceKind,
    sentences,
)
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.faults import ingress_filter, uplink_findings
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.daemons import option_differences
from ansible_collections.northbound.ovn.plugins.module_utils._deploy.ovs.host import (
    LOCAL_SPEC,
    PID_FILE,
    controller_runs,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import TLS_SPEC, start, tls
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.warning_module import warn

DROP_IN = "/etc/systemd/system/ovn-controller.service.d/northbound.conf"
IPSEC_POLICY = "/etc/systemd/system/ovn-ipsec-policy.service"
DEFAULTS: dict[str, Any] = {
    "state": "present",
    "system_id": None,
    "sb_remotes": None,
    "datapath": None,
    "encap_types": ["geneve"],
    "encap_checked": True,
    "keep_encap_types": True,
    "external_ids": {},
    "ipsec": False,
    "release_ports": False,
    "certified_name": "",
}


def uncompared(settings: dict[str, Any], plan: dict[str, Any]) -> list[Difference]:
    """Return the features that only the roles can compare."""
    differences = []
    if plan["dpdk"]:
        differences.append(Difference(DifferenceKind.DPDK_NOT_COMPARED))
    if settings["ipsec"] or os.path.exists(IPSEC_POLICY):  # the role removes it if ovn_ipsec is false
        differences.append(Difference(DifferenceKind.IPSEC_NOT_COMPARED))
    return differences


def service_differences(run: Run, plan: dict[str, Any]) -> dict[str, list[Difference]]:
    """Return what the host lacks of the work of each service."""
    return {
        "ovn-underlay": [
            Difference(DifferenceKind.FAULT, "ovn-underlay", text) for text in plan["underlay_differences"]
        ],
        "ovn-uplinks": chassis.uplink_service(run, plan["uplinks"]),
        "ovn-ingress-filter": [
            Difference(DifferenceKind.FAULT, "ovn-ingress-filter", fault.seen) for fault in ingress_filter.check(run)
        ],
    }


def tls_option_differences(params: dict[str, Any]) -> list[Difference]:
    """Compare the running ovn-controller: an interrupted run may have written its files without restarting it."""
    wanted = [
        f"--{name.replace('_', '-')}={params[name]}"
        for name in ("private_key", "certificate", "ca_cert")
        if params[name]
    ]
    return option_differences("ovn-controller", wanted, PID_FILE, "--(private-key|certificate|ca-cert)=")


def uncertified_name(run: Run, settings: dict[str, Any], params: dict[str, Any]) -> list[str]:
    """Return a problem if neither the host's certificate nor the one that ovn_pki issues has the chassis name."""
    name = settings["system_id"]
    if settings["certified_name"] in ("", name) or host.common_name(run, params["certificate"]) == name:
        return []
    return [
        f"ovn_controller_system_id: the chassis name is {name}, but the ovn_pki role issues its certificate for "
        f"{settings['certified_name']}, so the Southbound would reject the chassis. Remove ovn_controller_system_id "
        "and ovn_pki_common_name, and set ovn_system_id in the inventory, which all roles use."
    ]


def refuse(module: AnsibleModule, problems: list[str]) -> None:
    """Fail if there are problems."""
    if problems:
        module.fail_json(msg=printable(" ".join(problems)))


def compare(module: AnsibleModule) -> dict[str, Any]:
    """Compare the host with the options of the module."""
    params = module.params
    run = module.run_command
    settings = {**DEFAULTS, **params["settings"]}
    roles = RoleComparison(params, "chassis")
    settings.update(host_facts.readings(run, settings, roles.packages(roles.wanted_parts)))
    plan = chassis_plan.plan(host_facts.facts(run, settings), settings)
    running = controller_runs(params)
    result: dict[str, Any] = {
        "changed": False,
        "plan": plan,
        "options": chassis.options(settings, plan),
        "complete": importlib.util.find_spec("netaddr") is not None,
        "running": running,
        "new": not running and not os.path.exists(DROP_IN) and settings["state"] != "absent",
        "features": [],
        "faulty_services": [],
        "unwanted_parts": roles.unwanted_parts(),
        **roles.results(),
    }
    if settings["state"] == "absent":
        if not settings["release_ports"] and importlib.util.find_spec("ovs"):
            refuse(module, chassis.removal_problems(params))
        result["differences"] = sentences(chassis=[Difference(DifferenceKind.REMOVAL)])
        return result

    warnings = []
    differences = uncompared(settings, plan)
    for service, reasons in service_differences(run, plan).items():
        differences += reasons
        if reasons:
            result["faulty_services"].append(service)
    if result["complete"] and importlib.util.find_spec("ovs"):
        comparison = chassis.compare(run, params, result["options"], plan["needed"], tls(params), running)
        differences += tls_option_differences(params)
        differences += comparison.differences
        plan["problems"] += comparison.problems
        warnings += comparison.warnings
    if result["new"]:
        plan["problems"] += uncertified_name(run, settings, params)
    refuse(module, plan["problems"])
    for device in uplink_findings.vlan_devices(run, plan["uplinks"]):
        warnings.append(device.warning.within("ovn_controller_bridge_mappings"))
    warn(module, warnings)

    parts = {
        "certificate": host.certificate(run, params["host_certificate"]),
        "firewall": host.firewalls(run),
        "chassis": differences,
    }
    roles.add_differences(run, parts)
    result["differences"] = sentences(**parts)
    result["features"] = chassis.features(settings, plan, differences)
    if "uplinks" in result["unwanted_parts"]:
        result["features"].append("remove_uplinks")
    return result


def main() -> None:
    """Run the module."""
    module = start(
        {
            **TLS_SPEC,
            **LOCAL_SPEC,
            **ROLES_SPEC,
            "settings": {"type": "dict", "required": True},
            "host_certificate": {"type": "dict"},
        },
        libraries=("netaddr",),
    )
    guarded(module, lambda: compare(module))


if __name__ == "__main__":
    main()
