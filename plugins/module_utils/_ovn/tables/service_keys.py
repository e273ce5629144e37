# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of `options` of NB_Global, load balancers, health checks, ACLs, DNS and address sets; see ovn-nb(5)."""

from __future__ import annotations

from . import syntax
from .forms import Number, Words
from .keys import BOOLEAN, COUNT, MILLISECONDS, PREFIXES, Addition, Key, two_addresses

GLOBAL = {
    # daemons
    "northd_probe_interval": Key(MILLISECONDS),
    "nbctl_probe_interval": Key(MILLISECONDS, "23.06"),
    "ic_probe_interval": Key(MILLISECONDS, "23.06"),
    "northd_trim_timeout": Key(Number(1000, 2**32 - 1, "a number of milliseconds"), "23.03"),
    "northd-backoff-interval-ms": Key(MILLISECONDS, "23.09"),
    "use_parallel_build": Key(BOOLEAN, until="22.03"),
    "enable_chassis_nb_cfg_update": Key(BOOLEAN, "25.09"),
    # tunnels
    "bfd-min-rx": Key(MILLISECONDS),
    "bfd-decay-min-rx": Key(MILLISECONDS),
    "bfd-min-tx": Key(MILLISECONDS),
    "bfd-mult": Key(Number(1, 255)),
    "always_tunnel": Key(BOOLEAN, "24.09"),
    "vxlan_mode": Key(BOOLEAN, "24.09"),
    "ipsec_encapsulation": Key(since="22.06"),
    "ipsec_forceencaps": Key(since="22.06"),
    "ipsec_*": Key(since="26.09"),
    # addresses
    "mac_prefix": Key(syntax.mac_prefix),
    "svc_monitor_mac": Key(syntax.mac),
    "svc_monitor_mac_dst": Key(syntax.mac, "26.03"),
    "svc_monitor_ip": Key(syntax.ip, "26.03"),
    "svc_monitor_ip_dst": Key(syntax.ip, "26.03"),
    # flows
    "controller_event": Key(BOOLEAN),
    "ignore_lsp_down": Key(BOOLEAN),
    "ignore_chassis_features": Key(BOOLEAN, "24.03"),
    "install_ls_lb_from_router": Key(BOOLEAN, "22.09"),
    "use_logical_dp_groups": Key(BOOLEAN, until="22.06"),
    "use_ct_inv_match": Key(BOOLEAN),
    "use_common_zone": Key(BOOLEAN, "23.06"),
    "acl_ct_translation": Key(BOOLEAN, "24.03"),
    "default_acl_drop": Key(BOOLEAN, "22.06"),
    "debug_drop_domain_id": Key(Number(0, 254), "22.12"),
    "debug_drop_collector_set": Key(Number(0, 2**31 - 1), "22.12"),
    "ecmp_nexthop_monitor_enable": Key(BOOLEAN, "25.03"),
    "mac_binding_removal_limit": Key(COUNT, "22.09"),
    "fdb_removal_limit": Key(COUNT, "23.09"),
    # routes between availability zones
    "ic-route-adv": Key(BOOLEAN),
    "ic-route-learn": Key(BOOLEAN),
    "ic-route-adv-default": Key(BOOLEAN),
    "ic-route-learn-default": Key(BOOLEAN),
    "ic-route-adv-lb": Key(BOOLEAN, "25.09"),
    "ic-route-learn-lb": Key(BOOLEAN, "25.09"),
    "ic-route-blacklist": Key(PREFIXES),
    "ic-route-denylist": Key(PREFIXES, "24.09"),
    "ic-as-adv": Key(BOOLEAN, "26.09"),
    "ic-as-learn": Key(BOOLEAN, "26.09"),
}

IC_GLOBAL = {"ic_probe_interval": Key(MILLISECONDS), "vxlan_mode": Key(BOOLEAN)}

BALANCER = {
    "reject": Key(BOOLEAN),
    "event": Key(BOOLEAN),
    "hairpin_snat_ip": Key(two_addresses),
    "skip_snat": Key(BOOLEAN),
    "add_route": Key(BOOLEAN),
    "neighbor_responder": Key(
        Words("all", "reachable", "none"), "22.06", additions=(Addition("none", "none", "22.12"),)
    ),
    "template": Key(BOOLEAN, "22.12"),
    "address-family": Key(Words("ipv4", "ipv6"), "22.12"),
    "affinity_timeout": Key(Number(0, 65535, "a number of seconds"), "22.12"),
    "ct_flush": Key(BOOLEAN, "23.03"),
    "use_stateless_nat": Key(BOOLEAN, "25.03"),
    "distributed": Key(BOOLEAN, "26.03"),
    "dynamic-routing-advertise": Key(BOOLEAN, "26.09"),
}

HEALTH_CHECK = {
    "interval": Key(Number(1, 2**31 // 1000, "a number of seconds")),
    "timeout": Key(Number(1, 2**31 // 1000, "a number of seconds")),
    "success_count": Key(Number(0, 2**31 - 1)),
    "failure_count": Key(Number(0, 2**31 - 1)),
}

RULE = {"log-related": Key(BOOLEAN), "persist-established": Key(BOOLEAN, "25.03")}

RESOLVER = {"ovn-owned": Key(BOOLEAN)}

SET = {"ic-adv": Key(BOOLEAN, "26.09")}
