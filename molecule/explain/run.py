"""Break the site in one way after another, and judge the answers of the playbooks `explain` and `health`.

usage: tools/lab explain python molecule/explain/run.py [--no-playbook] [--no-health] [--verbose] [--list] [NAME...]

NAME is a file of cases/, such as `trial`, or the beginning of the name of a case, such as `05`. The playbooks are those
of the checkout of `tools/lab`.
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
FILES = ("healthy", "trial", "reports")
PREFIX = "ovn-explain"
CENTRAL = {"c1", "h1", "h4"}
PATIENCE = 120  # seconds until a change of the site must have its effect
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
    :param says: words of the summary.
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
    health: list[str] | None = None
    watch: int | None = None
    report: str | None = None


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
    command = ["timeout", str(PATIENCE), "sh", "-ec", script]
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
        "600",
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
    if case.file == "healthy":
        contacted = set(re.findall(r"(?m)^(\w+) +: ok=", output)) - {"localhost"}
        on_path = set(PATHS[case.path]["way"])
        if not any(contacted == on_path | {central} for central in CENTRAL):
            yield f"expected {sorted(on_path)} and one central host to be contacted; got {sorted(contacted)}"
    if lacking := missing(case.says, "\n".join(lines(answer["summary"]))):
        yield f"the summary lacks {lacking}"
    if not output.endswith("exit status 0"):
        yield f"the playbook ended with {output.splitlines()[-1]}"


def lines(text: str | list[str]) -> list[str]:
    return text.splitlines() if isinstance(text, str) else text


def judge_explain(case: Case) -> tuple[list[str], list[str]]:
    """Return the mistakes of `explain`, and what it said."""
    question = {**PATHS[case.path], "watch": case.watch}
    variables = {
        f"ovn_explain_{key}": question[key] for key in ("from", "to", "port", "protocol", "watch") if question.get(key)
    }
    answer, output = playbook("explain", "ovn_explanation", variables)
    return (
        (list(mistakes(case, answer, output)), lines(answer["summary"]))
        if answer
        else (["explain gave no answer"], lines(output)[-25:])
    )


def judge_health(case: Case) -> tuple[list[str], list[str]]:
    """Return the mistakes of `health`, and its problems."""
    report, output = playbook("health", "ovn_health", {})
    if not report:
        return ["health gave no report"], lines(output)[-25:]
    problems = [f"{', '.join(problem['where'])}: {problem['text']}" for problem in report["problems"]]
    if not case.health:
        return ["health found problems"] if problems else [], problems
    lacking = missing(case.health, json.dumps(report["problems"][:1]))
    return [f"the first problem of health lacks {lacking}"] if lacking else [], problems


def break_site(case: Case) -> None:
    """Cause the fault of a case, and wait for its effect on a real connection."""
    path = PATHS[case.path]
    if error := failures(case.damage):
        raise LabError(f"the break failed: {error}")
    wait("the fault has no effect", lambda: failures(case.evidence))
    traffic = case.traffic or ("fails" if case.cause or case.fault else "flows")
    if traffic == "fails":
        wait("the fault has no effect", lambda: "" if connection_error(path) else "the connection works")
    elif traffic == "flows":
        wait("the connection fails", lambda: connection_error(path))


def run(case: Case, options: argparse.Namespace) -> bool:
    """Break the site, ask, and repair it. Print the verdict, and return whether it is right."""
    path, begin = PATHS[case.path], time.monotonic()
    judges = {} if options.no_playbook else {"explain": judge_explain}
    if judges and case.health is not None and not options.no_health:
        judges["health"] = judge_health
    wrong, said, seconds = [], [], []
    wait("the connection fails before the case", lambda: connection_error(path))
    try:
        break_site(case)
        for name, judge in judges.items():
            asked = time.monotonic()
            found, text = judge(case)
            seconds.append(f"{name} {time.monotonic() - asked:.1f} s")
            wrong += found
            said += [f"{name}: {line}" for line in text if found or options.verbose]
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
    print("".join(f"         {line}\n" for line in said), end="", flush=True)
    if case.repair:
        wait("the site has not settled after the repair", lambda: failures(SETTLED) or connection_error(path))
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
