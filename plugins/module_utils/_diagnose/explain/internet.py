# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The addresses that stand for any host of the internet, by IP version."""

from __future__ import annotations

OUTSIDE = {4: "203.0.113.1", 6: "2001:db8:ffff::1"}
