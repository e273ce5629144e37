# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Warn about a role's own variable that departs from the shared one, which the other roles still use."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from ansible_collections.northbound.ovn.plugins.module_utils._base.diagnostic import Diagnostic
from ansible_collections.northbound.ovn.plugins.plugin_utils._deploy.addresses import default_address, stated_address
from ansible_collections.northbound.ovn.plugins.plugin_utils._task.play import Play

_ALL_ADDRESSES = ("0.0.0.0", "::")


def lone_overrides(role: str, play: Play, settings: Mapping[str, Any]) -> Iterator[Diagnostic]:
    """Yield the warnings. They are not errors, because the plays of the other roles can have matching variables."""
    if role == "ovn_databases" and settings.get("ovn_databases_mode") != "active-backup":
        remotes = ["ovn_nb_remotes", "ovn_sb_remotes", "ovn_sb_admin_remotes"]
        yield from _listener_elsewhere(play, settings, "ovn_databases_listen_addresses", remotes)
    if role == "ovn_relay":
        yield from _listener_elsewhere(play, settings, "ovn_relay_address", ["ovn_sb_remotes"])


def _listener_elsewhere(
    play: Play, settings: Mapping[str, Any], variable: str, remotes: Sequence[str]
) -> Iterator[Diagnostic]:
    value = settings.get(variable) or []
    listening = {
        stated_address({variable: entry}, variable) for entry in ([value] if isinstance(value, str) else value)
    }
    address = stated_address(play.inventory, "ovn_address") or default_address(play.inventory)
    if not address or not listening.isdisjoint([address, *_ALL_ADDRESSES]):
        return
    if not all(settings.get(name) for name in remotes):
        yield Diagnostic(
            "listener_elsewhere",
            play.host,
            f"{variable} does not include {address}, to which the other roles connect. Their daemons will lose "
            "this server.",
            f"Use {address}, or set {', '.join(remotes)} for all hosts.",
        )
