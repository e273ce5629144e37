# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hosts of a scenario as an operator uses them: an inventory to edit, playbooks, shells and power switches."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import yaml
from ansible_collections.northbound.ovn.tests.support.process import wait_for
from ansible_collections.northbound.ovn.tests.support.programs import ROOT

CENTRAL = ("c1", "c2", "c3")


def eventually(observe: Callable[[], Any], expected: Any = True, times: int = 1) -> None:
    """Wait until some consecutive observations have a value."""
    observed: list[Any] = []

    def is_stable() -> bool:
        observed.append(observe())
        return observed[-times:] == [expected] * times

    try:
        wait_for(is_stable, "the expected value", pause=0.5)  # each observation starts processes
    except TimeoutError as error:
        raise AssertionError(f"expected {expected}, but observed {observed[-times:]}") from error


def answer_of(output: str) -> str:
    """Return the last screen of a playbook, which must end with its answer."""
    last_task = output.rpartition("\nTASK [")[2]
    assert last_task.startswith("Show the answer"), output
    return last_task.partition("PLAY RECAP")[0]


def guide_block(page: str, heading: str, language: str) -> str:
    """Return the first code block below a heading of the manual."""
    section = (ROOT / "docs" / page).read_text().partition(f"# {heading}\n")[2]
    return str(re.findall(f"```{language}\n(.*?)```", section, re.DOTALL)[0])


class LabSite:
    """A running scenario. The operator's inventory outlasts the process, so that single cases can be repeated."""

    def __init__(self, scenario: str) -> None:
        self.scenario = ROOT / "molecule" / scenario
        settings = yaml.safe_load((self.scenario / "inventory.yml").read_text())["all"]["vars"]
        self.prefix = settings["lab_prefix"]
        self.net = settings["lab_net"]
        self.directory = Path(os.environ["OVN_CACHE"], self.prefix)
        self.directory.mkdir(exist_ok=True)
        self._inventory = self.directory / "inventory.json"

    def reset_inventory(self) -> None:
        """Start without groups and variables."""
        self._inventory.write_text(json.dumps({"all": {"vars": {}}}))

    def set_group(self, group: str, *hosts: str, **with_variables: dict[str, Any]) -> None:
        """Replace the hosts of a group."""
        inventory = json.loads(self._inventory.read_text())
        inventory[group] = {"hosts": {**dict.fromkeys(hosts), **with_variables}}
        self._inventory.write_text(json.dumps(inventory))

    def set_variables(self, **variables: Any) -> None:
        """Set variables for all hosts."""
        inventory = json.loads(self._inventory.read_text())
        inventory["all"]["vars"].update(variables)
        self._inventory.write_text(json.dumps(inventory))

    def environment(self) -> dict[str, str]:
        """Return the environment of commands on the control node."""
        sources = [ROOT / "molecule/resources/inventory.yml", self.scenario / "inventory.yml", self._inventory]
        return {
            **os.environ,
            "ANSIBLE_INVENTORY": ",".join(map(str, sources)),
            "ANSIBLE_FORCE_COLOR": "false",
            "ANSIBLE_CALLBACK_PLUGINS": str(ROOT / "molecule/resources/callback_plugins"),
        }

    def run(self, command: str, status: int | None = 0, **environment: str) -> str:
        """Run a command on the control node, and return its output."""
        print(time.strftime("%X"), command, *environment.values(), flush=True)
        log = self.directory / "last.log"
        with log.open("w") as output:
            done = subprocess.run(
                shlex.split(command),
                cwd=self.directory,
                env={**self.environment(), **environment},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                check=False,
            )
        assert status in (None, done.returncode), f"exit status {done.returncode}: {log.read_text()[-3500:]}"
        return log.read_text()

    def playbook(self, arguments: str, status: int | None = 0) -> str:
        """Run a playbook of the collection, and return its answer."""
        answer = answer_of(self.run(f"ansible-playbook northbound.ovn.{arguments}", status))
        print(answer, flush=True)
        return answer

    def changing_tasks(self, arguments: str, stop_after: int = 0) -> list[str]:
        """Run a playbook, or kill it after a number of changing tasks. Return the names of these tasks."""
        status = None if stop_after else 0
        output = self.run(f"ansible-playbook northbound.ovn.{arguments}", status, LAB_STOP_AFTER=str(stop_after))
        assert not re.search("(failed|unreachable)=[1-9]", output), output[-3500:]
        return re.findall("^CHANGING TASK (.*)", output, re.MULTILINE)

    def follow(self, answer: str) -> None:
        """Run the commands that an answer prints."""
        commands = re.findall(r"^ +(?:Run +|(?=ansible ))(?:on (\S+): )?(.*)", answer, re.MULTILINE)
        assert commands, answer
        for host, command in commands:
            if host:
                self.shell(host, command)
            else:
                self.run(command)

    def health(self) -> dict[str, Any]:
        """Return the whole report."""
        file = self.directory / "health.json"
        self.run(f"ansible-playbook northbound.ovn.health -e ovn_health_file={file}", None)
        report: dict[str, Any] = json.loads(file.read_text())
        file.unlink()
        return report

    def wait_until_healthy(self) -> None:
        """Wait until `health` finds no problem."""
        eventually(lambda: self.health()["problems"], [])

    def module(self, hosts: str, name: str, /, **options: Any) -> str:
        """Run a module of the collection, and return its output."""
        return self.run(shlex.join(["ansible", hosts, "-m", f"northbound.ovn.{name}", "-a", json.dumps(options)]))

    def execute(self, host: str, command: str) -> subprocess.CompletedProcess[str]:
        """Run a command as root on a host, whatever its result."""
        return self._podman("exec", f"{self.prefix}-{host}", "bash", "-ec", command)

    def shell(self, host: str, command: str) -> str:
        """Run a command as root on a host."""
        done = self.execute(host, command)
        assert done.returncode == 0, f"{host}: {command}: {done.stderr}"
        return done.stdout

    def works(self, host: str, command: str) -> bool:
        """Return whether a command succeeds."""
        return self.execute(host, command).returncode == 0

    def accepts(self, client: str, server: str, keys: str = "/etc/ovn/tls", port: int = 6642) -> bool:
        """Return whether a host completes a connection to a database of a central host."""
        files = f"-p {keys}/key.pem -c {keys}/cert.pem -C /etc/ovn/tls/ca.pem"
        return self.works(client, f"ovsdb-client -t 60 {files} list-dbs ssl:{self.net}.0.1{server[1]}:{port}")

    def power_off(self, *hosts: str) -> None:
        """Kill hosts."""
        self._for_each(hosts, "stop", "--time=0")

    def power_on(self, *hosts: str) -> None:
        """Start hosts, and wait until they have booted."""
        self._for_each(hosts, "start")
        booted = "systemctl is-system-running --wait | grep -Ex 'running|degraded'"
        eventually(lambda: all(self.works(host, booted) for host in hosts))

    def reboot(self, *hosts: str) -> None:
        """Shut hosts down, and start them again."""
        self._for_each(hosts, "stop", "--time=20")
        self.power_on(*hosts)

    def reinstall(self, *hosts: str) -> None:
        """Replace hosts by new ones with the same names and addresses."""
        for host in hosts:
            name = f"{self.prefix}-{host}"
            (container,) = json.loads(self._podman("container", "inspect", name).stdout)
            self._for_each([host], "rm", "--force", "--time=0")
            self._podman(*container["Config"]["CreateCommand"][1:]).check_returncode()
            self.power_on(host)
            self.shell(host, "touch /var/lib/apt/lists")

    def _for_each(self, hosts: Any, *action: str) -> None:
        self._podman(*action, *(f"{self.prefix}-{host}" for host in hosts)).check_returncode()

    def _podman(self, *arguments: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run(["podman", *arguments], capture_output=True, text=True, check=False)
