# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names in certificates that the CA and the checks on a host agree on."""

from __future__ import annotations

CHASSIS = "ovn-chassis.invalid"  # the subject alternative name of certificates that must not open the Northbound
IPSEC_ORGANIZATION = "OVN"  # in the subject of the certificates that the ovn_ipsec role requests
