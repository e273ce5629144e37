# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later

"""The rules of firewalld. The own ones are in a policy, which applies to all zones."""

from __future__ import annotations

import re
from collections.abc import Iterator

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
    """The own rules of both stores, which differ after an interrupted run, and the present rules of the
    administrator.
    """
    policies = [_blocks(run, [*store, "--list-all-policies"]) for store in _STORES]
    others = [text for name, text in policies[-1].items() if name != POLICY and re.search("egress-zones: .*HOST", text)]
    zones = _blocks(run, ["--list-all-zones"]).values()
    return [_own(found) for found in policies], [opening for text in (*zones, *others) for opening in parse(text)]


def _blocks(run: Run, options: list[str]) -> dict[str, str]:
    """The descriptions of zones or policies, by name.

    Not all releases separate them by empty lines, but all indent their contents.
    """
    return {
        text.split()[0]: text
        for text in re.split(r"^(?=\S)", run_firewall(run, ["firewall-cmd", *options]), flags=re.MULTILINE)
        if text.strip()
    }


def _own(policies: dict[str, str]) -> Rules:
    """The own rules. They have no effect in a policy without its zones."""
    own: Rules = {}
    for source, port, _last, protocol, portless in _RULE.findall(policies[POLICY]) if _is_complete(policies) else ():
        own.setdefault((protocol or portless, source), set()).add(int(port or 0))
    return own


def _is_complete(policies: dict[str, str]) -> bool:
    text = policies.get(POLICY, "")
    return "ingress-zones: ANY" in text and "egress-zones: HOST" in text


def parse(zone: str) -> Iterator[Opening]:
    """What a zone or policy admits, given its description. All that are in use count, whichever has the interface."""
    if not re.match(r"\s*\S+ \(.*(active|default)", zone):
        return
    values = dict(re.findall(r"^  ([\w-]+): (.*)$", zone, re.M))
    bound = values.get("sources", "").split()
    sources = [source for source in bound if _ADDRESS.match(source)] if bound and not values.get("interfaces") else [""]
    ports = [("", "", "")] if values.get("target") == "ACCEPT" else []
    ports += [
        (protocol, first, last)
        for first, last, protocol in re.findall(r"(\d+)(?:-(\d+))?/(\w+)", values.get("ports", ""))
    ]
    ports += [(protocol, "", "") for protocol in values.get("protocols", "").split()]
    services = values.get("services", "").split()
    for service in services:
        text = _description(service)
        ports += [(protocol or portless, first, last) for protocol, first, last, portless in _PORT.findall(text)]
        services += [
            included for included in re.findall(r'<include service="([^"]+)"', text) if included not in services
        ]
    found = [(source, *port) for source in sources for port in ports]
    found += [
        (source, protocol or portless, first, last) for source, first, last, protocol, portless in _RULE.findall(zone)
    ]
    for source, protocol, first, last in found:
        yield Opening(protocol, int(first or 0), int(last or first or 65535), source)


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
        added = [
            f"--add-rich-rule={_rule(key, port)}"
            for key in after
            for port in sorted(after[key] - before.get(key, set()))
        ]
        removed = [
            f"--remove-rich-rule={_rule(key, port)}"
            for key in before
            for port in sorted(before[key] - after.get(key, set()))
        ]
        for options in filter(None, (added, removed)):
            run_firewall(run, ["firewall-cmd", *store, f"--policy={POLICY}", *options])
        # With several options, firewall-cmd reports success although some fail.
        if _own(_blocks(run, [*store, "--list-all-policies"])) != after:
            raise FirewallError(
                f"the policy {POLICY} does not have all rules. Its log in the journal has the reason.",
                option="firewalld",
            )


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
