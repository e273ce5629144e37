#!/usr/bin/python
# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test which services of a network a single failure ends."""

from __future__ import annotations

DOCUMENTATION = r"""
module: failure_test
short_description: Test which services survive a failure
version_added: 1.0.0
description:
  - Tests failover by taking down each of a network's gateway chassis, and each of their physical network connections,
    one at a time. Reports which services still respond, their downtime in seconds, and the gateway chassis that they
    use.
  - The test runs in a sandbox, which reproduces the network in a temporary directory with its own C(ovn-northd),
    C(ovn-controller) and Open vSwitch. The module emulates the hosts. It needs no root privileges, opens no network
    port, and neither changes the live network nor sends packets into it.
  - The module discovers services automatically on every router that has a port in a physical network. Each floating IP
    and load balancer is a service. Outbound access for the workloads behind the router counts as one service per switch
    and IP version.
author:
  - The northbound.ovn authors (@northbound-ovn)
extends_documentation_fragment:
  - northbound.ovn._attributes
  - northbound.ovn._attributes.info
  - northbound.ovn._attributes.sb
  - northbound.ovn._connection
  - northbound.ovn._warnings
  - northbound.ovn._connection.sb
  - northbound.ovn._connection.sandbox
requirements:
  - "On the host that runs the module: C(ovn-northd) and C(ovsdb-server) from the package C(ovn-central),
    C(ovn-controller) from C(ovn-host), and C(ovs-vswitchd) from C(openvswitch-switch) (Debian, Ubuntu) or
    C(openvswitch) (Fedora, RHEL). The daemons of these packages need not run."
options:
  nb_remotes:
    description:
      - Addresses of the Northbound database, which the module copies into the sandbox. Ignored with O(src) or
        O(document).
      - If not given, the environment variable E(OVN_NB_DB) is used (comma-separated), as with C(ovn-nbctl).
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnnb_db.sock"]
  only:
    description:
      - Selects the services to test by router name, workload name, floating IP or load balancer address. By default,
        all services are tested.
      - For networks, workloads and load balancers managed by M(northbound.ovn.network), use the names from the network
        definition. Write V(NETWORK/NAME) if several networks use the same name.
    type: list
    elements: str
    default: []
  chassis:
    description: Names of the gateway chassis to take down. By default, all gateway chassis are tested.
    type: list
    elements: str
    default: []
  limit:
    description: Maximum number of services to test. The tested services are spread across the routers. RV(left_out)
      returns the number of skipped services.
    type: int
    default: 100
  interruption:
    description: Number of seconds to wait for a service to recover after a failure. The service counts as down if it
      does not respond within this time, even though the other gateway chassis have detected the failure.
    type: int
    default: 10
  fail_on:
    description:
      - The kinds of outage that fail the task. Services in O(allowed) are exempt.
      - V(chassis) covers services that go down when a chassis fails, and V(network) covers services that go down when a
        chassis loses a physical network. V(silent) covers services that do not respond even before any failure.
    type: list
    elements: str
    choices: [chassis, network, silent]
    default: []
  allowed:
    description: Services that are allowed to go down, selected by name or address as in O(only).
    type: list
    elements: str
    default: []
  timeout:
    description:
      - Time limit for the whole test in seconds. Each failure takes about 10 seconds to test. A chassis failure that
        takes a service down adds O(interruption) seconds.
      - If the time runs out before all failures are tested, the task fails, and RV(untested) lists the remaining
        failures.
    type: int
    default: 600
notes:
  - In the sandbox, all workloads that do not run on a gateway chassis share one chassis. The module does not test the
    failure of their hosts.
  - If you set O(src) without O(placement), all chassis are connected to all physical networks, and workloads without
    C(requested-chassis) are not placed on a gateway chassis.
  - Services are probed with ICMP. If a service does not respond, the module tries TCP port 80 and up to 20 ports that
    its workloads' ACLs allow.
seealso:
  - module: northbound.ovn.reachability
    description: Tests any connection, and can simulate the failure of several chassis at once.
"""

EXAMPLES = r"""
- name: Find the services that a single failure takes down
  northbound.ovn.failure_test:
    src: network.yml
  register: test
  delegate_to: localhost

- name: Show the result
  ansible.builtin.debug:
    msg: "{{ test.summary }}"

- name: Test a backup, and fail if a service on the edge router does not survive the loss of a gateway chassis
  northbound.ovn.failure_test:
    src: northbound.db.gz
    placement: southbound.db.gz
    only: [edge]
    fail_on: [chassis]
  delegate_to: localhost
"""

RETURN = r"""
problems:
  description: The reasons why the task failed; empty on success.
  returned: when the test has run
  type: list
  elements: str
summary:
  description: The results as lines of text.
  returned: success, and if O(fail_on) or O(timeout) lets the task fail
  type: list
  elements: str
  sample:
    - 9 services answer. 1 of 2 failures take some of them down.
    - "gw1 fails: 1 down, 8 continue through gw2 after 2.9 seconds"
    - "  floating IP 192.0.2.21 (db-1): the router has no other gateway chassis"
    - "no interruption: gw2 fails"
services:
  description: The services before any failure.
  returned: as RV(summary)
  type: list
  elements: dict
  contains: &service
    name: {description: Name of the service in RV(summary)., type: str, sample: floating IP 192.0.2.20 (web-1)}
    kind: {description: "V(floating_ip), V(load_balancer) or V(outbound).", type: str}
    router: {description: Router that connects to the physical network., type: str}
    address: {description: "Address that is probed externally, or V(null).", type: str}
    workloads:
      description: "Ports that serve the address, or that send the outbound probes."
      type: list
      elements: str
    answers: {description: Whether the service works., type: bool}
    seconds:
      description: Downtime in seconds after the failure, V(0) if there was no interruption, or V(null) if the service
        stays down.
      type: float
    gateway: {description: Gateway chassis that the service responds through., type: str}
    reason: {description: "Why the service does not respond, or what has changed for it.", type: str}
failures:
  description: The tested failures.
  returned: as RV(summary)
  type: list
  elements: dict
  contains:
    name: {description: Name of the failure in RV(summary)., type: str, sample: gw1 fails}
    chassis: {description: Chassis that failed or lost a physical network., type: str}
    network: {description: "Physical network that the chassis lost, or V(null).", type: str}
    ended: {description: Names of the services that went down., type: list, elements: str}
    services:
      description: The services after the failure. Only services that responded before the failure are tested.
      type: list
      elements: dict
      contains: *service
left_out:
  description: Number of services that were skipped because of O(limit).
  returned: as RV(summary)
  type: int
untested:
  description: Names of the failures that were not tested before the timeout.
  returned: as RV(summary)
  type: list
  elements: str
"""

from ansible_collections.northbound.ovn.plugins.module_utils._base.quick_start import quick_start

quick_start()

import time
from contextlib import ExitStack
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.program.daemons import Daemons
from ansible_collections.northbound.ovn.plugins.module_utils._base.text import printable
from ansible_collections.northbound.ovn.plugins.module_utils._task.document_file import refuse_repeated_keys
from ansible_collections.northbound.ovn.plugins.module_utils._task.module import NB_SPEC, SANDBOX_SPEC, SB_SPEC, start
from ansible_collections.northbound.ovn.plugins.module_utils._task.outcome import guarded
from ansible_collections.northbound.ovn.plugins.module_utils._task.proposed_network import copy_with_changes
from ansible_collections.northbound.ovn.plugins.module_utils._task.sandbox_site import (
    find_programs,
    schema,
)
from ansible_collections.northbound.ovn.plugins.module_utils._task.sliced_site import SliceRequest, serve_slice
from ansible_collections.northbound.ovn.plugins.module_utils._verify.failures.islands import islands_of_services
from ansible_collections.northbound.ovn.plugins.module_utils._verify.failures.report import (
    FailureScope,
    as_data,
    problems,
    run_failure_test,
)
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.chassis import CHASSIS_PROGRAMS
from ansible_collections.northbound.ovn.plugins.module_utils._verify.sandbox.site import SITE_PROGRAMS

NAMES: dict[str, Any] = {"type": "list", "elements": "str", "default": []}
SPEC: dict[str, Any] = {
    "nb_remotes": NB_SPEC["remotes"],
    "only": NAMES,
    "chassis": NAMES,
    "limit": {"type": "int", "default": 100},
    "interruption": {"type": "int", "default": 10},
    "fail_on": {**NAMES, "choices": ["chassis", "network", "silent"]},
    "allowed": NAMES,
    "timeout": {"type": "int", "default": 600},
}
DATABASES = 60  # seconds in which the databases of a site must answer


def main() -> None:
    """Run the module."""
    module = start({**SB_SPEC, **SANDBOX_SPEC, **SPEC})
    refuse_repeated_keys(module)
    params = module.params

    def work() -> dict[str, Any]:
        scope = FailureScope(params["only"], params["chassis"], params["limit"], params["interruption"])
        request = SliceRequest(lambda finder, _network: islands_of_services(finder, scope.only), with_flows=False)
        with ExitStack() as stack, Daemons(module.run_command, time.monotonic() + params["timeout"]) as daemons:
            params["timeout"] = min(params["timeout"], DATABASES)
            programs = find_programs(module, [*SITE_PROGRAMS, *CHASSIS_PROGRAMS, "ovsdb-client"])
            serve_slice(module, stack, request)
            site, bindings, _network = copy_with_changes(module, daemons, programs, request)
            site.start()
            report = run_failure_test(
                daemons, programs, schema(programs, "ovs-vswitchd", "vswitch"), site, bindings, scope
            )
        reasons = problems(report, params["fail_on"], params["allowed"])
        result = {"changed": False, "problems": reasons, **as_data(report)}
        if reasons:
            module.fail_json(msg=printable("\n".join([*reasons, *result["summary"]])), **result)
        return result

    guarded(module, work)


if __name__ == "__main__":
    main()
