# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the CPU time that the CNI plugin needs to connect a container with that of the plugin bridge, for one
container and for many at once.

Run it with `make bench`, or `tools/env python tests/benchmark/bench_containers.py [--containers 100] [--files
DIRECTORY]`. It unpacks Debian's package containernetworking-plugins into a temporary directory.
"""

from __future__ import annotations

import argparse
import json
import os
import shutil
import statistics
import subprocess
import sys
import tempfile
from contextlib import ExitStack
from pathlib import Path
from typing import Any, NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2] / ".cache"))

from ansible_collections.northbound.ovn.tests.support.container_host import ENTRY_SCRIPTS, FILES, ContainerHost
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.programs import schemas
from ansible_collections.northbound.ovn.tests.support.tls import CertificateAuthority

LIMIT = 5.0  # the goal for the ratio to bridge
# how much larger this ratio may be for many containers; runs differ by this much. Busy cores slow down bridge as well
GROWTH = 1.15
SINGLES = 15  # containers that start one after the other
# Runs on the host, as a runtime does: starts all calls at once, and prints the CPU seconds of each with its children.
RUNTIME = """
import json, os, subprocess, sys
os.nice(15)  # on a real host, each daemon has a control group of its own, so many plugins cannot starve it
started = []
for argv, variables, conf in json.load(sys.stdin):
    read, write = os.pipe()
    os.write(write, json.dumps(conf).encode())
    os.close(write)
    started.append(subprocess.Popen(argv, stdin=read, stdout=subprocess.PIPE, env={**os.environ, **variables}))
    os.close(read)
ended = [(process.stdout.read(), *os.wait4(process.pid, 0)[1:]) for process in started]
for answer, status, usage in ended:
    print(usage.ru_utime + usage.ru_stime) if status == 0 else sys.exit(answer)
"""


class Plugin(NamedTuple):
    """A plugin with its network. In `args`, {} is the number of the container."""

    argv: list[str]
    conf: dict[str, Any]
    args: str = ""


class Bench:
    """A chassis with the userspace datapath and its ingress filter, whose drivers reach the Southbound by TLS."""

    def __init__(self, stack: ExitStack, directory: Path, files: Path, size: int) -> None:
        ca = CertificateAuthority(directory)
        nb, sb = Ovsdb(directory, schemas("ovn-nb")[0]), Ovsdb(directory, schemas("ovn-sb")[0])
        stack.callback(nb.stop)
        stack.callback(sb.stop)
        self.host = host = ContainerHost(directory, nb, sb)
        stack.callback(host.stop)
        relay = host.use_tls(sb, ca)
        for number in range(size):
            pool = [
                "--",
                "set",
                "Logical_Switch_Port",
                f"pool-{number}",
                "external_ids:pool=shop_web",
                "options:requested-chassis=h1",
            ]
            for net, (port, more) in enumerate(((f"port-{number}", []), (f"pool-{number}", pool)), 2):
                address = f"02:00:00:{net:02x}:00:{number:02x} 10.1.{net}.{number + 1}"
                nb.ctl("lsp-add", "web", port, "--", "lsp-set-addresses", port, address, *more)
        nb.ctl("--wait=hv", "set", "Logical_Router_Port", "edge-web", "networks=10.1.0.1/16")

        installed = shutil.copytree(files, directory / "files")
        for script in ENTRY_SCRIPTS.iterdir():
            if not (installed / script.stem).exists():  # the files of another checkout can have their own
                shutil.copy(script, installed / script.stem)
        service = stack.enter_context(
            subprocess.Popen(
                [*host.enter, "/usr/bin/python3", installed / "ingress_filter.py", "watch"], env=host.environment
            )
        )
        stack.callback(service.kill)
        self._daemons = [
            service.pid,
            relay.pid,
            *(daemon.pid for daemon in (host.vswitchd, host.controller, host.ovs.daemon, sb.daemon)),
        ]

        subprocess.run(
            ["apt-get", "-qq", "download", "containernetworking-plugins"],
            cwd=directory,
            capture_output=True,
            check=True,
        )
        subprocess.run(["dpkg-deb", "-x", *directory.glob("*.deb"), directory / "cni"], check=True)
        self._path = directory / "cni/usr/lib/cni"
        ipam = {
            "type": "host-local",
            "subnet": "10.9.0.0/16",
            "routes": [{"dst": "0.0.0.0/0"}],
            "dataDir": str(directory / "ipam"),
        }
        ours = ["/usr/bin/python3", "-ES", str(installed / "cni_plugin.py")]  # as the role installs it
        annotations = {"io.kubernetes.cri.pod-annotations": {"ovn/pool": "web"}}
        self.plugins = {
            "`bridge`": Plugin([str(self._path / "bridge")], {"type": "bridge", "isGateway": True, "ipam": ipam}),
            "fixed ports": Plugin(ours, {}, "PORT=port-{}"),
            "ports of a pool": Plugin(
                ours, {"runtimeConfig": annotations}, "K8S_POD_NAMESPACE=shop;K8S_POD_NAME=pod-{}"
            ),
        }

    def call(self, plugin: Plugin, command: str, numbers: range) -> list[float]:
        """Call a plugin for containers at once, and return the CPU seconds of each call."""
        same = {"CNI_COMMAND": command, "CNI_IFNAME": "eth0", "CNI_PATH": str(self._path)}
        own = [
            {"CNI_CONTAINERID": f"c{n}", "CNI_NETNS": f"/run/netns/c{n}", "CNI_ARGS": plugin.args.format(n)}
            for n in numbers
        ]
        calls = json.dumps(
            [
                (plugin.argv, same | variables, {"cniVersion": "1.0.0", "name": "bench", **plugin.conf})
                for variables in own
            ]
        )
        argv = [*self.host.enter, sys.executable, "-c", RUNTIME]
        done = subprocess.run(
            argv, input=calls, stdout=subprocess.PIPE, text=True, env=self.host.environment, timeout=900, check=True
        )
        return [float(line) for line in done.stdout.split()]

    def daemons(self) -> float:
        """Return the CPU seconds that the daemons have used, with their children."""
        fields = [Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15] for pid in self._daemons]
        return sum(int(ticks) for row in fields for ticks in row) / os.sysconf("SC_CLK_TCK")

    def start(self, plugin: Plugin, count: int) -> tuple[float, float]:
        """Start containers at once and remove them.

        Return the CPU seconds for each start: of the plugin, and of the daemons meanwhile.
        """
        self.host.run("sh", "-ec", f"for n in $(seq 0 {count - 1}); do ip netns add c$n; done")
        before = self.daemons()
        seconds = statistics.mean(self.call(plugin, "ADD", range(count))), (self.daemons() - before) / count
        self.call(plugin, "DEL", range(count))
        self.host.run("ip", "-all", "netns", "delete")
        return seconds


def main() -> int:
    """Print the results, and fail if they exceed the limits."""
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--containers", type=int, default=100, choices=range(2, 251), metavar="2..250")
    parser.add_argument(
        "--files", type=Path, default=FILES, help="the directory of the drivers, such as that of another checkout"
    )
    given = parser.parse_args()
    with ExitStack() as stack:
        bench = Bench(
            stack, Path(stack.enter_context(tempfile.TemporaryDirectory(dir="/tmp"))), given.files, given.containers
        )
        # the first one compiles
        rounds = [[bench.start(plugin, 1) for plugin in bench.plugins.values()] for _round in range(1 + SINGLES)][1:]
        single = [tuple(map(statistics.mean, zip(*runs))) for runs in zip(*rounds)]
        print(
            f"load {os.getloadavg()[0]:.0f}; ms for each container: the plugin (ratio to bridge), the daemons\n"
            f"| | one | | {given.containers} at once | |"
        )
        many = []
        for name, one in zip(bench.plugins, single):
            many.append(bench.start(bench.plugins[name], given.containers))
            cells = [
                f"{own * 1000:.0f} ({own / base[0]:.1f}) | {daemons * 1000:.0f}"
                for (own, daemons), base in ((one, single[0]), (many[-1], many[0]))
            ]
            print(f"| {name} | {' | '.join(cells)} |", flush=True)
    ratios = [(one[0] / single[0][0], each[0] / many[0][0]) for one, each in zip(single[1:], many[1:])]
    return any(one > LIMIT or each > min(LIMIT, GROWTH * one) for one, each in ratios)


if __name__ == "__main__":
    sys.exit(main())
