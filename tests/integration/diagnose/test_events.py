# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The event source for ansible-rulebook, on a real Southbound."""

from __future__ import annotations

import asyncio
import importlib.util
from collections.abc import Awaitable, Callable
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.fakes.cutting_proxy import Relay
from ansible_collections.northbound.ovn.tests.support.fakes.resolver import Resolver, by_name
from ansible_collections.northbound.ovn.tests.support.ovn import late_chassis
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import ROOT
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

Next = Callable[[], Awaitable[dict[str, str]]]


def watch(args: dict[str, Any], story: Callable[[Next], Awaitable[None]]) -> None:
    """Load the source by its path, as ansible-rulebook does, and run it during a story that waits for its events."""
    spec = importlib.util.spec_from_file_location(
        "ovsdb", ROOT / ".cache/ansible_collections/northbound/ovn/extensions/eda/plugins/event_source/ovsdb.py"
    )
    assert spec is not None
    assert spec.loader is not None
    source = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(source)

    async def run() -> None:
        queue: asyncio.Queue[dict[str, str]] = asyncio.Queue()
        running = asyncio.create_task(source.main(queue, args))
        told = asyncio.create_task(story(lambda: asyncio.wait_for(queue.get(), EVENT_TIMEOUT)))
        done, _pending = await asyncio.wait([running, told], return_when=asyncio.FIRST_COMPLETED)
        running.cancel()
        told.cancel()
        for task in done:
            task.result()

    asyncio.run(run())


def bind(sb: Ovsdb, chassis: str) -> None:
    """Let a chassis carry the gateway port."""
    sb.ctl("set", "Port_Binding", "cr-edge", f"chassis={sb.row('Chassis', ['name', '==', chassis])['_uuid'][1]}")


@pytest.mark.slow
def test_events(sb: Ovsdb) -> None:
    sb.ctl("chassis-add", "gw1", "geneve", "192.0.2.1")
    sb.ctl("chassis-add", "gw2", "geneve", "192.0.2.2")
    datapath = ["--", "--id=@d", "create", "Datapath_Binding", "tunnel_key=1"]
    port = [
        "--",
        "create",
        "Port_Binding",
        "logical_port=cr-edge",
        "type=chassisredirect",
        "datapath=@d",
        "tunnel_key=1",
    ]
    sb.ctl(*datapath[1:], *port)
    bind(sb, "gw1")

    async def story(event: Next) -> None:
        sb.ctl(
            "create",
            "BFD",
            "src_port=49152",
            "disc=1",
            "logical_port=edge",
            "dst_ip=192.0.2.9",
            "min_tx=1",
            "min_rx=1",
            "detect_mult=5",
            "status=down",
        )
        assert await event() == {"type": "bfd_down", "port": "edge", "peer": "192.0.2.9"}
        bind(sb, "gw2")
        assert await event() == {"type": "gateway_moved", "port": "cr-edge", "from": "gw1", "to": "gw2"}
        uuid = sb.row("Datapath_Binding")["_uuid"][1]
        sb.ctl("create", "Port_Binding", "logical_port=web-1", f"datapath={uuid}", "tunnel_key=2", "up=false")
        assert await event() == {"type": "port_down", "port": "web-1"}
        sb.ctl("set", "SB_Global", ".", "nb_cfg=1")
        late_chassis(sb, "hv1")
        assert await event() == {"type": "chassis_late", "chassis": "hv1"}
        sb.ctl("chassis-del", "hv1")
        assert await event() == {"type": "chassis_gone", "chassis": "hv1"}
        sb.ctl("create", "Port_Binding", 'logical_port="{{ x }}"', f"datapath={uuid}", "tunnel_key=3", "up=false")
        assert await event() == {"type": "port_down", "port": "__ x __"}
        for name, text in {"all": "all_", "gw1:{{ x }}": "gw1____x___"}.items():
            late_chassis(sb, name)
            assert await event() == {"type": "chassis_late", "chassis": text}
            sb.ctl("chassis-del", name)
            assert await event() == {"type": "chassis_gone", "chassis": text}
        sb.stop()
        assert (await event())["type"] == "disconnected"

    watch({"remotes": sb.remotes, "interval": 1, "patience": 0}, story)


def test_host_name(sb: Ovsdb, resolver: Resolver) -> None:
    """The source keeps running until the name resolves."""
    sb.ctl("set", "SB_Global", ".", "nb_cfg=1")

    async def story(event: Next) -> None:
        assert "cannot resolve the host name in tcp:db.test:" in (await event())["message"]
        late_chassis(sb, "hv1")
        resolver.hosts["db.test"] = ["127.0.0.1"]
        assert await event() == {"type": "chassis_late", "chassis": "hv1"}

    with Relay(sb.socket) as relay:
        watch({"remotes": [by_name(relay.remote, "db.test")], "interval": 1, "patience": 0}, story)


@pytest.mark.parametrize(
    ("args", "message"), [({"intervall": 1}, "intervall"), ({"remotes": ["somewhere"]}, "'somewhere' is not valid")]
)
def test_wrong_options(args: dict[str, Any], message: str) -> None:
    async def story(event: Next) -> None:
        await event()

    with pytest.raises(ValueError, match=message):
        watch(args, story)
