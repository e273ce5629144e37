# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The network driver of Docker, with the messages of dockerd. The lab's scenario workloads runs it with Docker."""

from __future__ import annotations

import http.client
import json
import socket
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any

import pytest
from ansible_collections.northbound.ovn.tests.support.container_host import ContainerHost, mac_of
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.timeouts import EVENT_TIMEOUT

INTERFACE = {"Address": "", "AddressIPv6": "", "MacAddress": ""}
NULL = {"IPv4Data": [{"AddressSpace": "null", "Pool": "0.0.0.0/0"}], "IPv6Data": []}


class Driver:
    """The driver behind a socket that another process has opened, as systemd does."""

    def __init__(self, host: ContainerHost) -> None:
        self.host = host
        self._path = str(host.directory / "docker.sock")
        self._socket = socket.socket(socket.AF_UNIX)
        self._socket.bind(self._path)
        self._socket.listen()
        self.start()

    def start(self) -> None:
        """Start the driver."""
        command = ["sh", "-c", 'exec "$@" 3<&0', "sh", *self.host.command("docker_driver.py")]
        self.process = subprocess.Popen(command, stdin=self._socket, env=self.host.environment)

    def ask(self, message: str, **given: Any) -> Any:
        """Send a message, and return the answer."""
        connection = http.client.HTTPConnection("docker", timeout=EVENT_TIMEOUT)
        connection.sock = socket.socket(socket.AF_UNIX)
        connection.sock.settimeout(EVENT_TIMEOUT)
        connection.sock.connect(self._path)
        connection.request("POST", f"/{message}", json.dumps(given) if given else None)
        response = connection.getresponse()
        answer = json.loads(response.read())
        connection.close()
        assert response.status == (404 if "unknown message" in answer.get("Err", "") else 200)
        return answer

    def endpoint(self, name: str, mac: str = "", **options: str) -> Any:
        """Create an endpoint with the options of a container."""
        others = {"com.docker.network.endpoint.exposedports": []}
        return self.ask(
            "NetworkDriver.CreateEndpoint",
            NetworkID="n",
            EndpointID=name,
            Interface={**INTERFACE, "MacAddress": mac},
            Options={**options, **others},
        )

    def stop(self) -> None:
        """Stop the driver as systemd does."""
        self.process.terminate()
        assert self.process.wait(timeout=EVENT_TIMEOUT) == 0
        self._socket.close()


@pytest.fixture(name="driver")
def _driver(directory: Path, nb: Ovsdb, sb: Ovsdb) -> Iterator[Driver]:
    host = ContainerHost(directory, nb, sb)
    driver = Driver(host)
    yield driver
    driver.stop()
    host.stop()


def test_life_of_a_container(driver: Driver) -> None:
    """A driver that was killed continues where it stopped."""
    assert driver.ask("Plugin.Activate") == {"Implements": ["NetworkDriver"]}
    assert driver.ask("NetworkDriver.GetCapabilities")["Scope"] == "local"
    assert (
        driver.ask(
            "NetworkDriver.CreateNetwork", NetworkID="n", Options={"com.docker.network.enable_ipv6": False}, **NULL
        )
        == {}
    )
    found = {"MacAddress": mac_of(1), "Address": "10.1.0.11/24", "AddressIPv6": "fd00::11/64"}
    assert driver.endpoint("one", port="web-1") == {"Interface": found}
    driver.process.kill()
    driver.process.wait()
    driver.start()
    joined = driver.ask(
        "NetworkDriver.Join", NetworkID="n", EndpointID="one", SandboxKey="/run/docker/netns/1", Options={}
    )
    assert (joined["Gateway"], joined["GatewayIPv6"], joined["DisableGatewayService"]) == ("10.1.0.1", "fd00::1", True)
    device = joined["InterfaceName"]["SrcName"]
    assert mac_of(1) in driver.host.run("ip", "link", "show", device)
    assert driver.ask("NetworkDriver.EndpointOperInfo", EndpointID="one")["Value"]["iface-id"] == "web-1"
    for message in (
        "ProgramExternalConnectivity",
        "RevokeExternalConnectivity",
        "Leave",
        "DeleteEndpoint",
        "DeleteEndpoint",
    ):
        assert driver.ask(f"NetworkDriver.{message}", NetworkID="n", EndpointID="one") == {}
    assert driver.host.connected() == set()
    assert device not in driver.host.run("ip", "link")
    assert driver.ask("NetworkDriver.DeleteNetwork", NetworkID="n") == {}


def test_settings(driver: Driver) -> None:
    assert driver.endpoint(
        "one", port="web-1", mac=mac_of(1), mtu="1300", internal="true", gateway="10.1.0.9/16 fd00::9/48"
    ) == {"Interface": {"Address": "10.1.0.11/16", "AddressIPv6": "fd00::11/48"}}
    joined = driver.ask("NetworkDriver.Join", EndpointID="one")
    assert "Gateway" not in joined
    assert "mtu 1300" in driver.host.run("ip", "link", "show", joined["InterfaceName"]["SrcName"])


def test_errors(driver: Driver) -> None:
    """They name the options of Docker, and leave nothing behind."""
    pool = {"IPv4Data": [{"AddressSpace": "LocalDefault", "Pool": "172.18.0.0/16"}]}
    assert driver.ask("NetworkDriver.CreateNetwork", **pool)["Err"].endswith("add --ipam-driver null")
    options = {"com.docker.network.generic": {"mtu": "1400"}}
    assert driver.ask("NetworkDriver.CreateNetwork", **NULL, Options=options)["Err"].startswith(
        "--opt mtu: must be set for each container"
    )
    assert driver.ask("NetworkDriver.CreateNetwork", **NULL, Options={"com.docker.network.internal": True})[
        "Err"
    ].startswith("--internal: must be set")
    for given, says in (
        ({}, "the container needs a switch port: docker run --network"),
        (
            {"port": "shop"},
            "no logical switch port for workloads is named shop; create it, or select another one: docker run",
        ),
        (
            {"port": "web-1", "mac": "02:00:00:00:01:99"},
            f"--mac-address: the port has {mac_of(1)}, not 02:00:00:00:01:99; omit the option",
        ),
        ({"port": "web-1", "mtu": "large"}, "driver-opt=mtu=large: must be a number of bytes"),
        ({"port": "web-1", "internal": "yes"}, "driver-opt=internal=yes: must be true or false"),
        (
            {"port": "web-1", "gateway": "10.1.0.1"},
            "driver-opt=gateway=10.1.0.1: must be an address with its prefix length",
        ),
        ({"port": "web-1", "prot": "web-2"}, "driver-opt=prot: unknown option"),
    ):
        assert driver.endpoint("one", **given)["Err"].startswith(says)
    assert "start the container again" in driver.ask("NetworkDriver.Join", EndpointID="one")["Err"]
    assert driver.ask("NetworkDriver.Paint") == {"Err": "/NetworkDriver.Paint: unknown message"}
    assert driver.host.connected() == set()


def test_two_containers_at_once(driver: Driver) -> None:
    """One of them gets the port."""
    with ThreadPoolExecutor(4) as pool:
        answers = [*pool.map(lambda name: driver.endpoint(name, port="web-1"), "abcd")]
    refused = [answer["Err"] for answer in answers if "Err" in answer]
    assert len(refused) == 3
    assert all("the port web-1 is in use by the interface pod" in error for error in refused)


@pytest.mark.slow
def test_idle_driver(driver: Driver) -> None:
    """It exits, and answers again when systemd has started it for the next message."""
    assert driver.process.wait(timeout=EVENT_TIMEOUT) == 0
    driver.start()
    assert driver.ask("Plugin.Activate") == {"Implements": ["NetworkDriver"]}
