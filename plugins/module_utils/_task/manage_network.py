# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply the network that the options of a module describe, and return its result.

Private to the northbound.ovn collection.
"""

from __future__ import annotations

from contextlib import closing
from typing import Any, Optional

from ansible.module_utils.basic import AnsibleModule

from .._base.diagnostic import Diagnostic
from .._base.errors import ConnectFailed
from .._manage.network.allocation.chassis import ChassisNetworks, read_chassis
from .._manage.network.apply import Guards, apply_network
from .._manage.network.definition.model import DesiredNetwork
from .._manage.network.definition.parse import KEYS, read_network
from .manage_document import apply_options, how_to_undo, journal_of_site, recorded, request_of, result_of
from .module import northbound, southbound
from .warning_module import warn


def manage_network(module: AnsibleModule) -> dict[str, Any]:
    """Run the module `network`."""
    params = module.params
    is_absent = params["state"] == "absent"
    options = {"name": params["name"]}
    if not is_absent:
        options.update({key: params[key] for key in KEYS if key in module.written})
    network = read_network(options)
    guards = Guards(
        limit=params["prune_limit"],
        elsewhere=params["managed_elsewhere"] or (),
        only_own=params["only_own"],
        is_absent=is_absent,
        expected_peers=params["expected_peers"] or (),
    )
    with recorded(module, request_of(module, network.name)) as record, closing(northbound(params)) as client:
        journal_of_site(client, params)  # before the Southbound: on a wrong host, this error has the remedy
        chassis = chassis_of_site(params, network)
        applied = apply_network(client, network, chassis, guards, **apply_options(module, record))
    warn(module, applied.warnings)
    if applied.losses:
        # Ansible shows a warning only once, so a play that checks the change first does not repeat the losses.
        warn(module, applied.losses)
        if record.backup_file:
            warn(
                module,
                [
                    Diagnostic(
                        "backup_written",
                        f"network {network.name}",
                        "the task has written a backup.",
                        how_to_undo(record),
                    )
                ],
            )
    return {**result_of(module, applied.outcome, record, f"network {network.name}"), **applied.results}


def chassis_of_site(params: dict[str, Any], network: DesiredNetwork) -> Optional[list[ChassisNetworks]]:
    """Return the chassis of the site.

    The Southbound may be out of reach if the options have all that depends on them.
    """
    if not network.uplink and not network.subnets:
        return None
    try:
        with closing(southbound(params)) as client:
            return read_chassis(client)
    except ConnectFailed as e:
        has_mtus = all(subnet.mtu or subnet.segment for subnet in network.subnets.values())
        has_gateways = not network.uplink or network.uplink.chassis
        if has_mtus and has_gateways:
            return None
        first = "check that it is running" if params["sb_remotes"] else "set sb_remotes"
        remedy = f"{first}, or set mtu of each subnet and uplink.chassis"
        raise ConnectFailed(
            "the Southbound has the gateways and tunnels of the site",
            option="sb_remotes",
            remedy=f"{remedy}: {e.message}",
            remote=e.remote,
        ) from e
