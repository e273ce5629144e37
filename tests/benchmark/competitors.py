# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The competitors of bench_topology. Each creates the network as its users would."""

from __future__ import annotations

import json
import os
import signal
import sys
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

from ansible_collections.northbound.ovn.tests.benchmark.network import (
    CHANGED,
    GROUP,
    OWNER,
    PRUNED,
    ROUTER,
    Switch,
    document,
    network,
)
from ansible_collections.northbound.ovn.tests.benchmark.payload import (
    HERE,
    ROOT,
    Argv,
    Figure,
    build,
    cpu_seconds,
    measure,
)
from ansible_collections.northbound.ovn.tests.support.ovsdb import Ovsdb
from ansible_collections.northbound.ovn.tests.support.process import run
from ansible_collections.northbound.ovn.tests.support.programs import program

STEPS = ("create", "again", "change", "prune", "export")
TABLES = (
    "Logical_Switch",
    "Logical_Switch_Port",
    "ACL",
    "Logical_Router",
    "Logical_Router_Port",
    "Logical_Router_Static_Route",
)


@dataclass
class Profile(Figure):
    """The cost of one step, with the module's own times.

    :param own: `wall` and `cpu`, the times without the start of Python and the imports, and the CPU time of parts.
    """

    own: dict[str, float]

    @property
    def parts(self) -> dict[str, float]:
        """The CPU time of the module and the server, divided by what they did."""
        parts = {name: time for name, time in self.own.items() if name not in ("wall", "cpu")}
        rest = self.own["cpu"] - sum(parts.values())
        return {**parts, "reading": self.server + parts.get("reading", 0.0), "comparing": rest}


def peak_memory(pid: int) -> int:
    """Return the peak memory of a running process in bytes."""
    line = next(line for line in Path(f"/proc/{pid}/status").read_text().splitlines() if line.startswith("VmHWM"))
    return int(line.split()[1]) * 1024


class Competitor(ABC):
    """One way to manage the network, with its own server."""

    largest = 10**9  # the maximum number of ports; with more, a run takes hours
    helper = 0  # the id of a background process whose work is included

    def __init__(self, server: Ovsdb, ports: int) -> None:
        self.server = server
        self.ports = ports
        self.directory = server.directory
        self.output = ""  # of the last step

    @abstractmethod
    def commands(self, step: str) -> Iterable[Argv]:
        """Return the command lines of a step."""

    def step(self, step: str) -> Figure:
        """Run a step."""
        before = cpu_seconds(self.helper) if self.helper else 0.0
        figure, self.output = measure(self.commands(step), [self.server.daemon.pid])
        if self.helper:
            figure.cpu += cpu_seconds(self.helper) - before
            figure.peak = max(figure.peak, peak_memory(self.helper))
        return figure

    def state(self, step: str) -> list[Switch]:
        """Return the network after a step."""
        return network(self.ports, changed=step in ("change", "prune", "export"), pruned=step in ("prune", "export"))

    def after_change(self) -> list[Switch]:
        """Return the network after the change.

        Competitors that do not compare rows take the rows to change and to remove from it.
        """
        return network(self.ports, changed=True)

    def stop(self) -> None:
        """Stop the background process."""
        if self.helper:
            os.kill(self.helper, signal.SIGTERM)


class Topology(Competitor):
    """The module topology. It gets the whole document each time, and finds the changed and removed rows itself.

    :param given: the form of the document: a `json` or `yaml` file, a `dict` or `text` in the task, or a `part` with a
        single port.
    :param removal: the option that removes rows: `prune` or `exact`.
    :param checkout: the checkout whose module runs.
    """

    def __init__(
        self,
        server: Ovsdb,
        ports: int,
        given: str = "json",
        removal: str = "prune",
        checkout: Path = ROOT,
    ) -> None:
        super().__init__(server, ports)
        self.removal = removal
        self.checkout = checkout
        self.given = given

    def commands(self, step: str) -> Iterable[Argv]:
        """Return the one command line of a step."""
        if step == "export":
            name, arguments = "topology_info", {}
        else:
            name, arguments = (
                "topology",
                {"owner": OWNER, self.removal: True, **self._document(document(self.state(step)))},
            )
        yield self.module(name, arguments)

    def _document(self, content: dict[str, Any]) -> dict[str, Any]:
        if self.given == "part":
            switch = content["logical_switches"][-1]
            return {
                "document": {"logical_switches": [{"name": switch["name"], "ports": switch["ports"][:1]}]},
                self.removal: False,
            }
        if self.given in ("dict", "text"):
            return {"document": content if self.given == "dict" else json.dumps(content)}
        path = self.directory / f"network.{self.given}"
        if self.given == "json":
            path.write_text(json.dumps(content, indent=1))
        else:
            import yaml

            path.write_text(yaml.dump(content, Dumper=yaml.CDumper))
        return {"src": str(path)}

    def module(self, name: str, arguments: dict[str, Any]) -> Argv:
        """Return the command line that runs a module."""
        arguments = {"remotes": self.server.remotes, "timeout": 3600, **arguments}
        if name in ("network", "topology"):
            arguments.setdefault("backup_dir", str(self.directory / "backups"))
        return self._command(name, arguments)

    def _command(self, name: str, arguments: dict[str, Any]) -> Argv:
        return build(name, self.checkout).command(self.directory / "payload.py", arguments)

    def step(self, step: str) -> Figure:
        """Run a step, and check the module's result."""
        figure = super().step(step)
        result = json.loads(self.output)
        if result["changed"] is not (step in ("create", "change", "prune")):
            raise RuntimeError(f"topology {step}: changed is {result['changed']}")
        if step == "export" and len(result["document"]["logical_switches"]) != len(self.state(step)):
            raise RuntimeError("topology_info: switches are missing")
        return figure


class Profiled(Topology):
    """The module topology from compiled files, to measure the parts of its work.

    :param pure_yaml: hide libyaml, which a managed node may lack.
    """

    def __init__(self, server: Ovsdb, ports: int, given: str = "json", pure_yaml: bool = False) -> None:
        super().__init__(server, ports, given)
        self.pure_yaml = pure_yaml

    def _command(self, name: str, arguments: dict[str, Any]) -> Argv:
        path = self.directory / "arguments"
        path.write_text(json.dumps({"ANSIBLE_MODULE_ARGS": {**arguments, "_ansible_remote_tmp": "/tmp"}}))
        options = ["--pure-yaml"] if self.pure_yaml else []
        return [sys.executable, str(HERE / "one_module.py"), *options, name, str(path), str(self.directory / "notes")]

    def step(self, step: str) -> Profile:
        """Run a step, and read the module's own times."""
        figure = super().step(step)
        return Profile(**asdict(figure), own=json.loads((self.directory / "notes").read_text()))


class Modules(Competitor):
    """A loop over the modules for single rows, with one process for each row, as Ansible starts them."""

    largest = 1000

    def commands(self, step: str) -> Iterable[Argv]:
        """Return one command line for each row."""
        for number, (name, arguments) in enumerate(self._tasks(step)):
            path = self.directory / f"payload{number}.py"
            yield build(name).command(path, {"remotes": self.server.remotes, **arguments})

    def _tasks(self, step: str) -> Iterable[tuple[str, dict[str, Any]]]:
        if step == "export":
            yield "row_info", {"tables": {table: {} for table in TABLES}}
            return
        if step in ("create", "again"):
            content = document(network(self.ports))
            for switch in content["logical_switches"]:
                yield "logical_switch", {"name": switch["name"]}
                for port in switch["ports"]:
                    yield "logical_switch_port", {"switch": switch["name"], **port}
                for acl in switch["acls"]:
                    yield "acl", {"switch": switch["name"], **acl}
            for router in content["logical_routers"]:
                yield "logical_router", {"name": router["name"]}
                for port in router["ports"]:
                    yield "logical_router_port", {"router": router["name"], **port}
                for route in router["static_routes"]:
                    yield "logical_router_static_route", {"router": router["name"], **route}
            return
        for given in self.after_change():
            if step == "change":
                for port in (given.ports[index] for index in CHANGED):
                    yield (
                        "logical_switch_port",
                        {
                            "switch": given.name,
                            "name": port.name,
                            "addresses": [port.address],
                            "port_security": [port.address],
                        },
                    )
                continue
            for port in given.ports[PRUNED * GROUP : (PRUNED + 1) * GROUP]:
                yield "logical_switch_port", {"switch": given.name, "name": port.name, "state": "absent"}
            acl = {"direction": "to-lport", "priority": 1000, "match": given.matches[PRUNED]}
            yield "acl", {"switch": given.name, **acl, "state": "absent"}


class Nbctl(Competitor):
    """ovn-nbctl, with one process for each switch and `--` between its commands.

    It gets the changed and removed ports.
    """

    largest = 10_000  # each process reads the whole database, so the time grows with the square of the size

    def target(self) -> Argv:
        """Return the options that select the database."""
        return [f"--db={self.server.unix}"]

    def commands(self, step: str) -> Iterable[Argv]:
        """Return one command line for each switch."""
        if step == "export":
            lists = [["list", table] for table in TABLES]
            yield [program("ovn-nbctl"), *self.target(), "--format=json", *_joined(lists)]
            return
        work: Callable[[Switch], list[Argv]] = {"change": _change, "prune": _prune}.get(step, _apply)
        for switch in self.after_change() if step in ("change", "prune") else network(self.ports):
            yield [program("ovn-nbctl"), *self.target(), *_joined(work(switch))]


class NbctlDaemon(Nbctl):
    """The same with the daemon of ovn-nbctl, which keeps the database in memory."""

    largest = 100_000

    def __init__(self, server: Ovsdb, ports: int) -> None:
        super().__init__(server, ports)
        self._control = self.directory / "nbctl.ctl"
        pid = self.directory / "nbctl.pid"
        options = [
            f"--unixctl={self._control}",
            f"--pidfile={pid}",
            f"--log-file={self.directory / 'nbctl.log'}",
            "-vconsole:off",
        ]
        run(program("ovn-nbctl"), f"--db={server.unix}", "--detach", *options)
        self.helper = int(pid.read_text())

    def target(self) -> Argv:
        """Return the option that selects the daemon."""
        return ["-u", str(self._control)]


class Ovsdbapp(Competitor):
    """A script that uses ovsdbapp: one process, with one transaction for each switch.

    It gets the changed and removed ports.
    """

    largest = 100_000

    def commands(self, step: str) -> Iterable[Argv]:
        """Return the one command line of a step."""
        yield [sys.executable, str(HERE / "with_ovsdbapp.py"), self.server.unix, step, str(self.ports)]


COMPETITORS: dict[str, type[Competitor]] = {
    "topology": Topology,
    "ovsdbapp": Ovsdbapp,
    "ovn-nbctl": Nbctl,
    "ovn-nbctl daemon": NbctlDaemon,
    "single modules": Modules,
}


def _joined(commands: list[Argv]) -> Argv:
    words: Argv = []
    for command in commands:
        words += ["--", *command] if words else command
    return words


def _apply(switch: Switch) -> list[Argv]:
    commands: list[Argv] = [["--may-exist", "ls-add", switch.name]]
    for port in switch.ports:
        commands.append(["--may-exist", "lsp-add", switch.name, port.name])
        commands.append(["lsp-set-addresses", port.name, port.address])
        commands.append(["lsp-set-port-security", port.name, port.address])
    commands.append(["--may-exist", "lsp-add", switch.name, switch.uplink])
    commands.append(["lsp-set-type", switch.uplink, "router"])
    commands.append(["lsp-set-addresses", switch.uplink, "router"])
    commands.append(["lsp-set-options", switch.uplink, f"router-port={switch.router_port}"])
    for match in switch.matches:
        commands.append(["--may-exist", "acl-add", switch.name, "to-lport", "1000", match, "allow-related"])
    commands.append(["--may-exist", "lr-add", ROUTER])
    commands.append(["--may-exist", "lrp-add", ROUTER, switch.router_port, switch.mac, switch.network])
    commands.append(["--may-exist", "--policy=dst-ip", "lr-route-add", ROUTER, *switch.route])
    return commands


def _change(switch: Switch) -> list[Argv]:
    commands: list[Argv] = []
    for port in (switch.ports[index] for index in CHANGED):
        commands += [["lsp-set-addresses", port.name, port.address], ["lsp-set-port-security", port.name, port.address]]
    return commands


def _prune(switch: Switch) -> list[Argv]:
    gone = switch.ports[PRUNED * GROUP : (PRUNED + 1) * GROUP]
    return [
        *(["lsp-del", port.name] for port in gone),
        ["acl-del", switch.name, "to-lport", "1000", switch.matches[PRUNED]],
    ]
