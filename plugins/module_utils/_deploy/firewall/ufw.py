# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of ufw. Its comment marks the own ones."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from .rules import Opening, Rules, run_firewall

NAME = "ufw"
MARK = "northbound.ovn"
_ALL_PORTS = "0:65535"


def active() -> bool:
    """Whether ufw is enabled and blocks incoming packets by default."""
    return (
        _setting("/etc/ufw/ufw.conf", "ENABLED") == "yes"
        and _setting("/etc/default/ufw", "DEFAULT_INPUT_POLICY") != "ACCEPT"
    )


def _setting(path: str, name: str) -> str:
    try:
        lines = read_text(path).splitlines()
    except FileNotFoundError:
        return ""
    for line in lines:
        if line.startswith(f"{name}="):
            return line.partition("=")[2].strip(' "')
    return ""


def read(run: Run) -> tuple[list[Rules], list[Opening]]:
    """The own rules, which ufw has only once, and those of the administrator."""
    own: Rules = {}
    others: list[Opening] = []
    for line in run_firewall(run, ["ufw", "show", "added"]).splitlines():
        words = shlex.split(line)
        openings = list(parse(words[1:])) if words[:1] == ["ufw"] else []
        if words[-1:] == [MARK]:
            for opening in openings:
                own.setdefault((opening.protocol, opening.source), set()).add(opening.first)
        else:
            others += openings
    return [own], others


def parse(words: Sequence[str]) -> Iterator[Opening]:
    """What a rule admits, given the words after C(ufw). A rule for one interface counts as a rule for all."""
    if words[0] not in ("allow", "limit") or words[1] == "out":
        return
    rest = [word for word in words[1:] if word != "in"]
    if rest[0] == "on":
        rest = rest[2:]
    pairs = dict(zip(rest[::2], rest[1::2]))
    ports = pairs.get("port", "")
    protocol = pairs.get("proto", "")
    # the short form, such as 22/tcp, or the name of an application
    if rest and rest[0] not in ("from", "to", "proto", "comment"):
        ports, _slash, protocol = rest[0].partition("/")
        if not ports[0].isdigit():
            return
        pairs = {}
    source = pairs.get("from", "any")
    if source == "any":
        source = ""
    for part in ports.split(","):
        first, _colon, last = (part or _ALL_PORTS).partition(":")
        yield Opening(protocol, int(first), int(last or first), source)


def change(run: Run, after: Rules) -> None:
    """Replace the own rules. New ones come first, so that no port closes meanwhile."""
    before = read(run)[0][0]
    for key in after:
        if after[key] != before.get(key):
            run_firewall(run, ["ufw", "allow", *_words(key, after[key]), "comment", MARK])
    for key in before:
        if after.get(key) != before[key]:
            run_firewall(run, ["ufw", "delete", "allow", *_words(key, before[key])])


def _words(key: tuple[str, str], ports: set[int]) -> list[str]:
    protocol, source = key
    words = ["proto", protocol, "from", source, "to", "any"]
    if ports != {0}:
        words += ["port", ",".join(map(str, sorted(ports)))]
    return words
