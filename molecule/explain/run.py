"""Break the site in one way after another, and judge the answers of the playbooks `explain` and `health`.

usage: tools/lab explain python molecule/explain/run.py [--no-playbook] [--no-health] [--verbose] [--list] [NAME...]

NAME is a file of cases/, such as `trial`, or the beginning of the name of a case, such as `05`. The playbooks are those
of the checkout of `tools/lab`. Each command that a playbook prints is run, and must remove the fault.
"""

from __future__ import annotations

import argparse
import fcntl
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml

CASES = Path(__file__).parent / "cases"
PATHS = yaml.safe_load((CASES / "paths.yml").read_text())
FILES = sorted(file.stem for file in CASES.glob("*.yml") if file.stem != "paths")
MOST_LINES = {"explain": 50, "health": 80}  # unless Ansible reports an unreachable host
SCREEN = 25  # lines
PREFIX = "ovn-explain"
CENTRAL = {"c1", "h1", "h4"}
PATIENCE = 120  # seconds until a change of the site must have its effect
PLAYBOOK_SECONDS = 600
CTL_OPTIONS = "--no-leader-only --timeout=60"
OUTPUT = {
    "ANSIBLE_FORCE_COLOR": "false",
    "ANSIBLE_NOCOLOR": "true",
    "ANSIBLE_SHOW_CUSTOM_STATS": "true",
    "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
}
# The site has settled: all chassis and members are up to date, and h3 is the gateway.
SETTLED = {
    "c1": """ovn-nbctl --timeout=10 --wait=hv sync
             test "$(ovn-sbctl get Port_Binding cr-edge-public chassis)" = "$(ovn-sbctl get Chassis h3 _uuid)"
             test -z "$(ovn-sbctl --bare --columns=_uuid find Service_Monitor status!=online)"
             test -z "$(ovn-sbctl --bare --columns=_uuid find Port_Binding type='""' up!=true)" """,
    "h1 h4": "ovn-nbctl --timeout=10 get NB_Global . nb_cfg && ovn-sbctl --timeout=10 get SB_Global . nb_cfg",
    "h3 h4": "! ovs-vsctl --bare --columns=bfd_status list Interface | grep forwarding=false",
}


class LabError(Exception):
    """The site does not behave as the case describes, so the playbooks cannot be judged."""


@dataclass
class Case:
    """An entry of cases/. Commands are shell scripts by host, in their order; `h1 h4` means both.

    Words are regular expressions that ignore case.

    :param path: the connection in paths.yml.
    :param damage: the key `break`: the commands that make the fault.
    :param traffic: whether a real connection then `fails`, `flows`, or is `unsteady`. By default it fails, unless
        nothing is expected to be named.
    :param evidence: commands that succeed once the fault has its effect.
    :param cause: the expected code of the cause, and `fault` that of a fault. With both, either is right. With neither,
        the hosts must connect.
    :param chassis: where that must be looked for; any of a list. Faults of the databases have none.
    :param verdict: that of the artifact.
    :param says: words of the answer, and `never` those that would mislead.
    :param explain: whether this playbook is judged.
    :param commands: the playbooks that must print a command.
    :param before_commands: the manual steps of the remedy. They run before the printed commands.
    :param after_commands: what the workloads need after the printed commands.
    :param health_warns: words of the warnings of `health`.
    :param health: words of the first problem of `health`; an empty list if it must find none.
    :param watch: seconds for which the playbook watches for the user's own attempt.
    :param report: where someone has reported the fault.
    """

    name: str
    path: str
    file: str
    damage: dict[str, str] = field(default_factory=dict)
    repair: dict[str, str] = field(default_factory=dict)
    traffic: str | None = None
    evidence: dict[str, str] = field(default_factory=dict)
    cause: str | None = None
    fault: str | None = None
    chassis: str | list[str | None] | None = None
    says: list[str] = field(default_factory=list)
    never: list[str] = field(default_factory=list)
    verdict: str | None = None
    explain: bool = True
    commands: list[str] = field(default_factory=list)
    before_commands: dict[str, str] = field(default_factory=dict)
    after_commands: dict[str, str] = field(default_factory=dict)
    health_warns: list[str] = field(default_factory=list)
    health: list[str] | None = None
    watch: int | None = None
    report: str | None = None


@dataclass
class Judgment:
    """What a playbook has printed as its answer, how that differs from the expected one, and the faults in it."""

    said: list[str]
    mistakes: list[str]
    faults: list[str] | None = None  # unknown without an answer

    @property
    def commands(self) -> list[tuple[str, str]]:
        """The printed commands, each with its host."""
        printed = re.findall(r"(?m)^ *Run {2,}(?:on (\S+): )?(.*)$", "\n".join(self.said))
        return [(host or "localhost", command) for host, command in printed]


def cases() -> Iterator[Case]:
    for file in FILES:
        for entry in yaml.safe_load((CASES / f"{file}.yml").read_text()):
            yield Case(file=file, damage=entry.pop("break", {}), **entry)


def shell(host: str, script: str) -> subprocess.CompletedProcess[str]:
    enter = [
        "podman",
        "exec",
        f"--env=OVN_NBCTL_OPTIONS={CTL_OPTIONS}",
        f"--env=OVN_SBCTL_OPTIONS={CTL_OPTIONS}",
        f"{PREFIX}-{host}",
    ]
    seconds = PLAYBOOK_SECONDS if host == "localhost" else PATIENCE
    command = ["timeout", str(seconds), "sh", "-ec", script]
    if host != "localhost":
        command = enter + command
    return subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)


def failures(commands: dict[str, str]) -> str:
    """Run all commands, and return the errors of those that fail."""
    results = [(host, shell(host, script)) for hosts, script in commands.items() for host in hosts.split()]
    return "; ".join(
        f"{host}: {done.args[-1].splitlines()[0]}: status {done.returncode} {done.stderr.strip()}"
        for host, done in results
        if done.returncode
    )


def connection_error(path: dict[str, Any]) -> str:
    """Make a real connection, and return why it fails; nothing if the right workload answers."""
    address = path.get("address", path["to"])
    command = f"ping -c 1 -W 3 {address}" if path.get("protocol") == "icmp" else f"connect {address} {path['port']}"
    done = shell(path["host"], command if path["host"] == "r1" else f"inside {path['from']} {command}")
    right = done.returncode == 0 and ("port" not in path or done.stdout.split()[0] in path.get("answers", [path["to"]]))
    return "" if right else f"{command}: {done.stdout}{done.stderr}".strip()


def wait(what: str, obstacle: Callable[[], str]) -> None:
    end = time.monotonic() + PATIENCE
    while found := obstacle():
        if time.monotonic() > end:
            raise LabError(f"{what}: {found}")
        time.sleep(0.3)  # between two attempts


def playbook(name: str, artifact: str, variables: dict[str, Any]) -> tuple[dict[str, Any] | None, str]:
    """Run a playbook as a user does, and return its artifact and its output."""
    command = [
        "timeout",
        str(PLAYBOOK_SECONDS),
        "ansible-playbook",
        f"northbound.ovn.{name}",
        *(f"--extra-vars={key}={value}" for key, value in variables.items()),
    ]
    done = subprocess.run(
        command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False, env={**os.environ, **OUTPUT}
    )
    stats = re.search(r"RUN: (.*)", done.stdout)
    return json.loads(stats[1]).get(
        artifact
    ) if stats else None, f"{done.stderr}{done.stdout}\nexit status {done.returncode}"


def missing(words: list[str], text: str) -> list[str]:
    return [word for word in words if not re.search(word, text, re.IGNORECASE)]


def wrong_verdict(case: Case, answer: dict[str, Any]) -> Iterator[str]:
    """Yield how the cause, the faults and `connects` differ from the expected ones."""
    cause, faults, connects = answer["cause"], answer.get("faults", []), answer.get("connects")
    got = f"connects {connects}, cause {cause and cause['code']}, faults {[fault['code'] for fault in faults]}"
    if not case.cause and not case.fault:
        if cause or not connects or (faults and case.file == "healthy"):
            yield f"expected that it connects; got {got}"
        return
    candidates, code = ([cause], case.cause) if cause else (faults, case.fault)
    named = [fault for fault in candidates if fault["code"] == code]
    chassis = case.chassis if isinstance(case.chassis, list) else [case.chassis]
    if not named:
        yield f"expected cause {case.cause} or fault {case.fault}; got {got}"
    elif not any(fault["chassis"] in chassis for fault in named):
        yield f"expected the chassis {case.chassis}; got {named[0]['chassis']}"
    if (cause and connects) or (case.traffic == "flows" and not connects):
        yield f"connects is {connects}"


def mistakes(case: Case, answer: dict[str, Any], output: str) -> Iterator[str]:
    """Yield the differences between the answer of `explain` and the expected one."""
    yield from wrong_verdict(case, answer)
    if case.verdict not in (None, answer["verdict"]):
        yield f"expected the verdict {case.verdict}; got {answer['verdict']}"
    if case.file == "healthy":
        contacted = set(re.findall(r"(?m)^(\w+) +: ok=", output)) - {"localhost"}
        on_path = set(PATHS[case.path]["way"])
        if not any(contacted == on_path | {central} for central in CENTRAL):
            yield f"expected {sorted(on_path)} and one central host to be contacted; got {sorted(contacted)}"
    said = "\n".join(printed_answer(output))
    if lacking := missing(case.says, said):
        yield f"the answer lacks {lacking}"
    if misleading := set(case.never) - set(missing(case.never, said)):
        yield f"the answer has {misleading}"
    yield from too_long("explain", output)
    if not output.endswith("exit status 0"):
        yield f"the playbook ended with {output.splitlines()[-1]}"


def too_long(name: str, output: str) -> Iterator[str]:
    """Yield how the output of a playbook exceeds its limit, or hides the end of its answer."""
    lines = output[output.index("\nPLAY [") : output.index("\nCUSTOM STATS")].splitlines()
    if len(lines) > MOST_LINES[name] and "...ignoring" not in output:
        yield f"the output of {name} has {len(lines)} lines"
    if f"  {printed_answer(output)[-1]}" not in lines[-SCREEN:]:
        yield f"the answer of {name} is not on the last screen"


def printed_answer(output: str) -> list[str]:
    """Return the lines that the last task has printed."""
    last_task = output.rpartition("\nTASK [")[2].partition("\nPLAY RECAP")[0]
    return [line[2:] for line in last_task.splitlines() if line.startswith("  ")]


def judge_explain(case: Case) -> Judgment:
    question = {**PATHS[case.path], "watch": case.watch}
    variables = {
        f"ovn_explain_{key}": question[key] for key in ("from", "to", "port", "protocol", "watch") if question.get(key)
    }
    answer, output = playbook("explain", "ovn_explanation", variables)
    if not answer:
        return Judgment(output.splitlines()[-25:], ["explain gave no answer"])
    faults = [fault["text"] for fault in (answer["cause"], *answer["faults"]) if fault]
    return Judgment(printed_answer(output), list(mistakes(case, answer, output)), faults)


def judge_health(case: Case) -> Judgment:
    report, output = playbook("health", "ovn_health", {})
    if not report:
        return Judgment(output.splitlines()[-25:], ["health gave no report"])
    problems = report["problems"]
    wrong = list(too_long("health", output))
    if problems and not case.health:
        wrong.append("health found problems")
    if lacking := missing(case.health or [], json.dumps(problems[:1])):
        wrong.append(f"the first problem of health lacks {lacking}")
    if lacking := missing(case.health_warns, json.dumps(report["warnings"])):
        wrong.append(f"the warnings of health lack {lacking}")
    return Judgment(printed_answer(output), wrong, [finding["text"] for finding in problems + report["warnings"]])


JUDGES = {"explain": judge_explain, "health": judge_health}


def traffic_of(case: Case) -> str:
    return case.traffic or ("fails" if case.cause or case.fault else "flows")


def break_site(case: Case) -> None:
    """Cause the fault of a case, and wait for its effect on a real connection."""
    path = PATHS[case.path]
    if error := failures(case.damage):
        raise LabError(f"the break failed: {error}")
    wait("the fault has no effect", lambda: failures(case.evidence))
    traffic = traffic_of(case)
    if traffic == "fails":
        wait("the fault has no effect", lambda: "" if connection_error(path) else "the connection works")
    elif traffic == "flows":
        wait("the connection fails", lambda: connection_error(path))


def wait_until_settled(case: Case) -> None:
    wait("the site has not settled after the repair", lambda: failures(SETTLED) or connection_error(PATHS[case.path]))


def follow_advice(case: Case, name: str, judgment: Judgment) -> None:
    """Run the commands that a playbook has printed, and wait until the fault is gone."""
    if error := failures(case.before_commands):
        raise LabError(f"the preparation for the commands of {name} failed: {error}")
    for host, command in judgment.commands:
        if error := failures({host: f"unset OVN_NBCTL_OPTIONS OVN_SBCTL_OPTIONS; {command}"}):
            raise LabError(f"a command of {name} failed: {error}")
    wait("the workloads cannot be restored", lambda: failures(case.after_commands))
    wait(f"the connection fails after the commands of {name}", lambda: connection_error(PATHS[case.path]))
    if traffic_of(case) != "fails":  # then a connection proves nothing
        wait(f"{name} does not see the fault go", lambda: remaining_fault(judgment, JUDGES[name](case)))


def remaining_fault(before: Judgment, after: Judgment) -> str:
    if not before.faults or after.faults is None:
        return "an answer is missing"
    return before.faults[0] if before.faults[0] in after.faults else ""


def try_commands(case: Case, judgments: dict[str, Judgment]) -> None:
    """Follow the advice of each playbook. If both differ, the site is broken again in between."""
    tried: list[tuple[str, str]] = []
    for name, judgment in judgments.items():
        if not judgment.commands or judgment.commands == tried:
            continue
        if tried:
            if errors := failures(case.repair):
                raise LabError(f"the repair failed: {errors}")
            wait_until_settled(case)
            break_site(case)
        follow_advice(case, name, JUDGES[name](case) if tried else judgment)  # new rows have new UUIDs
        tried = judgment.commands


def playbooks_of(case: Case, options: argparse.Namespace) -> list[str]:
    if options.no_playbook:
        return []
    names = ["explain"] if case.explain else []
    if (case.health is not None or case.health_warns) and not options.no_health:
        names.append("health")
    return names


def run(case: Case, options: argparse.Namespace) -> bool:
    """Break the site, ask, and repair it. Print the verdict, and return whether it is right."""
    path, begin = PATHS[case.path], time.monotonic()
    judgments = {}
    wrong, seconds = [], []
    wait("the connection fails before the case", lambda: connection_error(path))
    try:
        break_site(case)
        for name in playbooks_of(case, options):
            asked = time.monotonic()
            judgments[name] = JUDGES[name](case)
            seconds.append(f"{name} {time.monotonic() - asked:.1f} s")
            wrong += judgments[name].mistakes
            if name in case.commands and not judgments[name].commands:
                wrong.append(f"{name} printed no command")
        if not wrong:
            try_commands(case, judgments)
    except LabError as error:
        wrong.append(f"LAB: {error}")
    finally:
        if errors := failures(case.repair):
            wrong.append(f"LAB: the repair failed: {errors}")
    seconds.append(f"all {time.monotonic() - begin:.0f} s")
    print(
        f"{'WRONG' if wrong else 'right'}  {case.name}  ({', '.join(seconds)})",
        *(f"       ! {line}" for line in wrong),
        sep="\n",
    )
    if wrong or options.verbose:
        for name, judgment in judgments.items():
            print(*(f"         {name}: {line}" for line in judgment.said), sep="\n")
    sys.stdout.flush()
    if case.repair:
        wait_until_settled(case)
    return not wrong


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME")
    parser.add_argument(
        "--no-playbook", action="store_true", help="only check the break, the real connection and the repair"
    )
    parser.add_argument("--no-health", action="store_true", help="leave out the playbook health")
    parser.add_argument("--verbose", "-v", action="store_true", help="also show the right answers")
    parser.add_argument("--list", action="store_true", help="only show the names of the cases")
    options = parser.parse_args()
    known = list(cases())
    chosen = [
        case for name in options.names or FILES for case in known if case.file == name or case.name.startswith(name)
    ]
    if unknown := [
        name for name in options.names if not any(case.file == name or case.name.startswith(name) for case in known)
    ]:
        parser.error(f"no case begins with {unknown}; --list shows the names")
    chosen = list({case.name: case for case in chosen}.values())
    if options.list:
        print(*(case.name for case in chosen), sep="\n")
        return 0
    with open(Path(os.environ["OVN_CACHE"], f"{PREFIX}.lock"), "w") as lock, tempfile.TemporaryDirectory() as sockets:
        fcntl.flock(lock, fcntl.LOCK_EX)  # the faults of two runs would mix
        # a case closes one of these connections
        os.environ.update(ANSIBLE_SSH_CONTROL_PATH_DIR=sockets, ANSIBLE_SSH_CONTROL_PATH="%(directory)s/%%h")
        try:
            wrong = [case.name for case in chosen if not run(case, options)]
        except LabError as error:
            print(f"LAB: {error}")
            return 2
        finally:
            for socket in Path(sockets).iterdir():
                subprocess.run(["ssh", "-O", "exit", "-S", str(socket), socket.name], capture_output=True, check=False)
    print(f"{len(chosen) - len(wrong)} of {len(chosen)} right", *(f"WRONG  {name}" for name in wrong), sep="\n")
    return 1 if wrong else 0


if __name__ == "__main__":
    sys.exit(main())
