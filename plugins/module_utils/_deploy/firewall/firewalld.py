# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of firewalld. The own ones are in a policy, which applies to all zones."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping

from ..._base.program.run import Run
from ..._base.untrusted_files import read_text
from .rules import FirewallError, Opening, Rules, run_firewall

NAME = "firewalld"
POLICY = "northbound-ovn"
_STORES: tuple[list[str], ...] = (["--permanent"], [])  # the rules for the next start, and the present ones
_RULE = re.compile(
    r'source address="([^"]+)" (?:port port="(\d+)(?:-(\d+))?" protocol="(\w+)"|protocol value="(\w+)") accept'
)
_PORT = re.compile(r'<port (?=[^>]*protocol="(\w+)")(?=[^>]*port="(\d+)(?:-(\d+))?")|<protocol [^>]*value="(\w+)"')
# not the name of an ipset, nor a MAC address
_ADDRESS = re.compile(r"[\d.]+(/\d+)?$|[\da-f:]*::?[\da-f:]*/\d+$|[\da-f]*:[\da-f:]*::[\da-f]*$")
_SERVICES = ("/etc/firewalld/services", "/usr/lib/firewalld/services")


def active(run: Run) -> bool:
    """Whether firewalld is running."""
    return bool(run(["systemctl", "is-active", "--quiet", "firewalld"])[0] == 0)


def read(run: Run) -> tuple[list[Rules], list[Opening]]:
    """Our rules in both stores, which differ after an interrupted run, and the present rules of the administrator."""
    permanent, present = (_blocks(run, [*store, "--list-all-policies"]) for store in _STORES)
    descriptions = list(_blocks(run, ["--list-all-zones"]).values())
    for name, text in present.items():
        if name != POLICY and re.search("egress-zones: .*HOST", text):
            descriptions.append(text)
    openings: list[Opening] = []
    for text in descriptions:
        openings += parse(text)
    return [_own(permanent), _own(present)], openings


def _blocks(run: Run, options: list[str]) -> dict[str, str]:
    """The descriptions of zones or policies, by name.

    Not all releases separate them by empty lines, but all indent their contents.
    """
    output = run_firewall(run, ["firewall-cmd", *options])
    blocks = re.split(r"^(?=\S)", output, flags=re.MULTILINE)
    return {text.split()[0]: text for text in blocks if text.strip()}


def _own(policies: dict[str, str]) -> Rules:
    """The rules of our policy. They have no effect in a policy without its zones."""
    if not _is_complete(policies):
        return {}
    rules: Rules = {}
    for opening in _rich_rules(policies[POLICY]):
        rules.setdefault((opening.protocol, opening.source), set()).add(opening.first)
    return rules


def _is_complete(policies: dict[str, str]) -> bool:
    text = policies.get(POLICY, "")
    return "ingress-zones: ANY" in text and "egress-zones: HOST" in text


def parse(zone: str) -> Iterator[Opening]:
    """What a zone or policy admits, given its description. All that are in use count, whichever has the interface."""
    if not re.match(r"\s*\S+ \(.*(active|default)", zone):
        return
    settings = dict(re.findall(r"^  ([\w-]+): (.*)$", zone, re.M))
    openings = list(_ports(settings))
    for source in _sources(settings):
        for opening in openings:
            yield opening._replace(source=source)
    yield from _rich_rules(zone)


def _sources(settings: Mapping[str, str]) -> list[str]:
    """The addresses to which a zone applies; an empty one stands for all."""
    sources = settings.get("sources", "").split()
    if not sources or settings.get("interfaces"):
        return [""]
    return [source for source in sources if _ADDRESS.match(source)]


def _ports(settings: Mapping[str, str]) -> Iterator[Opening]:
    """What the target, ports, protocols and services of a zone admit."""
    if settings.get("target") == "ACCEPT":
        yield _opening("")
    for first, last, protocol in re.findall(r"(\d+)(?:-(\d+))?/(\w+)", settings.get("ports", "")):
        yield _opening(protocol, first, last)
    for protocol in settings.get("protocols", "").split():
        yield _opening(protocol)
    services = settings.get("services", "").split()
    for service in services:  # the list grows by the services that these include
        text = _description(service)
        for protocol, first, last, portless in _PORT.findall(text):
            yield _opening(protocol or portless, first, last)
        included = re.findall(r'<include service="([^"]+)"', text)
        services += [name for name in included if name not in services]


def _rich_rules(description: str) -> Iterator[Opening]:
    for source, first, last, protocol, portless in _RULE.findall(description):
        yield _opening(protocol or portless, first, last, source)


def _opening(protocol: str, first: str = "", last: str = "", source: str = "") -> Opening:
    """An opening for a range of ports, for one without `last`, or for all without `first`."""
    return Opening(protocol, int(first or 0), int(last or first or 65535), source)


def _description(service: str) -> str:
    for directory in _SERVICES:
        try:
            return read_text(f"{directory}/{service}.xml")
        except FileNotFoundError:
            continue
    return ""


def change(run: Run, after: Rules) -> None:
    """Change the own rules, for the next start and now. New ones come first, so that no port closes meanwhile."""
    if not _is_complete(_blocks(run, ["--list-all-policies"])):
        _create(run)
    for store in _STORES:
        before = _own(_blocks(run, [*store, "--list-all-policies"]))
        added = [f"--add-rich-rule={rule}" for rule in _only_in(after, before)]
        removed = [f"--remove-rich-rule={rule}" for rule in _only_in(before, after)]
        for options in filter(None, (added, removed)):
            run_firewall(run, ["firewall-cmd", *store, f"--policy={POLICY}", *options])
        # With several options, firewall-cmd reports success although some fail.
        if _own(_blocks(run, [*store, "--list-all-policies"])) != after:
            raise FirewallError(
                f"the policy {POLICY} does not have all rules. Its log in the journal has the reason.",
                option="firewalld",
            )


def _only_in(rules: Rules, others: Rules) -> Iterator[str]:
    """The rich rules for what `rules` admit and `others` do not."""
    for key, ports in rules.items():
        for port in sorted(ports - others.get(key, set())):
            yield _rule(key, port)


def _create(run: Run) -> None:
    """Create the policy, or complete it. firewalld knows it only after a reload."""
    if POLICY not in run_firewall(run, ["firewall-cmd", "--permanent", "--get-policies"]).split():
        run_firewall(run, ["firewall-cmd", "--permanent", f"--new-policy={POLICY}"])
    run_firewall(run, ["firewall-cmd", "--permanent", f"--policy={POLICY}", "--add-ingress-zone=ANY"])
    run_firewall(run, ["firewall-cmd", "--permanent", f"--policy={POLICY}", "--add-egress-zone=HOST"])
    run_firewall(run, ["firewall-cmd", "--reload"])


def _rule(key: tuple[str, str], port: int) -> str:
    protocol, source = key
    element = f'port port="{port}" protocol="{protocol}"' if port else f'protocol value="{protocol}"'
    return f'rule family="ipv{6 if ":" in source else 4}" source address="{source}" {element} accept'
