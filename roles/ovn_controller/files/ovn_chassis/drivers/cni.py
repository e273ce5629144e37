# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connect pods of Kubernetes and containers of containerd, CRI-O and Nomad to logical switch ports.

This is the CNI plugin "northbound-ovn". A container gets the first port of these: the argument PORT, the hostname that
nerdctl passes, and the ID of the container, which ctr and other tools let users choose. The port of a pod is
NAMESPACE_NAME. The user who creates the pod chooses its name and annotations, but not its namespace, and no name in
Kubernetes contains an underscore.

With the key "interface", the plugin stands after that of the network of a cluster. It then adds a second interface to
pods that ask for one. With the key "cluster", it is that network. The controller of the role ovn_kubernetes then
creates the port NAMESPACE_NAME_UID for each pod.
"""

from __future__ import annotations

import ipaddress
import json
import os
import re
import sys
from collections.abc import Callable, Mapping

from .. import chassis, devices, programs
from ..port_settings import MTU, Problem, Row, Wanted
from . import attachments

VERSIONS = ["0.3.0", "0.3.1", "0.4.0", "1.0.0", "1.1.0"]
ANNOTATIONS = "io.kubernetes.cri.pod-annotations"
# The codes of the specification. Those from 100 on are for the plugin.
VERSION, ENVIRONMENT, IO, DECODE, CONFIGURATION, LATER, UNAVAILABLE, OTHER, NO_PORT, CHANGED = (
    1,
    4,
    5,
    6,
    7,
    11,
    50,
    100,
    101,
    102,
)
NO_CONTAINER = 3
CODES = {
    "port": NO_PORT,
    "chassis": NO_PORT,
    "pool": LATER,
    "used": LATER,
    "controller": LATER,
    "gateway": CONFIGURATION,
    "setting": CONFIGURATION,
}
WORDS = {
    "port": "{}; create it, or select another one with the argument PORT or the annotation ovn/port",
    "gateway": '{}; select the gateway in the configuration of the network: "gateways": ["ADDRESS/LENGTH"]',
    "setting": "gateways: {}",
}


class Refused(Exception):
    """An error with its code."""

    def __init__(self, code: int, text: str) -> None:
        super().__init__(text)
        self.code = code


def variable(name: str) -> str:
    """A variable that the runtime must set."""
    if not os.environ.get(name):
        raise Refused(ENVIRONMENT, f"{name} is not set")
    return os.environ[name]


def container() -> dict[str, str]:
    """What identifies the interface of a container in the external_ids of its Open vSwitch interface."""
    return {"container_id": variable("CNI_CONTAINERID"), "container_iface": variable("CNI_IFNAME")}


def owner(conf: Row, args: Mapping[str, str]) -> dict[str, str]:
    """What identifies the interface that a new one replaces.

    A pod can start again before its former container is removed.
    """
    if "K8S_POD_NAME" not in args:
        return container()
    pod = f"{args['K8S_POD_NAMESPACE']}/{args['K8S_POD_NAME']}"
    # The network, because users of other platforms can choose their arguments.
    return {"cni_pod": pod, "cni_network": conf["name"], "container_iface": variable("CNI_IFNAME")}


def wishes(conf: Row) -> dict[str, str]:
    """The port or the pool that a pod asks for, by its annotations or the cni-args of Multus."""
    annotations = (conf.get("runtimeConfig") or {}).get(ANNOTATIONS) or {}
    arguments = (conf.get("args") or {}).get("cni") or {}
    found = {key: arguments.get(key) or annotations.get(f"ovn/{key}") for key in ("port", "pool")}
    return {key: str(value) for key, value in found.items() if value}


def port_of(conf: Row, args: Mapping[str, str]) -> str:
    """The logical switch port of a container."""
    if "K8S_POD_NAME" in args:
        name = wishes(conf).get("port", "$(POD_NAME)").replace("$(POD_NAME)", args["K8S_POD_NAME"])
        return f"{args['K8S_POD_NAMESPACE']}_{name}"
    container = re.sub("^default-", "", variable("CNI_CONTAINERID"))  # ctr adds its namespace
    return args.get("PORT") or args.get("NERDCTL_CNI_DHCP_HOSTNAME") or container


def own_port(host: chassis.Chassis, args: Mapping[str, str]) -> str:
    """The port of a pod, as soon as the controller of its cluster has created it."""
    port = "_".join(args[f"K8S_POD_{part}"] for part in ("NAMESPACE", "NAME", "UID"))
    if not host.southbound.wait("Port_Binding", [["logical_port", "==", port]]):
        raise Refused(
            LATER,
            (
                f"the port {port} does not exist yet; see the Events of the pod and its node, "
                "and run northbound.ovn.health"
            ),
        )
    return port


def routes_of(conf: Row) -> list[str]:
    """The networks that a container reaches through the router of its switch: all, unless the configuration says
    otherwise.
    """
    given = conf.get("routes", [] if conf.get("internal") or "interface" in conf else ["0.0.0.0/0", "::/0"])
    try:
        return [str(ipaddress.ip_network(route)) for route in given]
    except ValueError as problem:
        raise Refused(CONFIGURATION, f"routes: {problem}") from None


def wanted_by(conf: Row) -> Wanted:
    """The settings of a network."""
    mtu = str(conf.get("mtu", ""))
    if mtu and not MTU.fullmatch(mtu):
        raise Refused(CONFIGURATION, f"mtu: {mtu} must be a number of bytes")
    return Wanted(subnets=attachments.networks_of(conf.get("gateways") or []), internal=not routes_of(conf), mtu=mtu)


def passes(conf: Row) -> bool:
    """Whether a pod only has the network of its cluster.

    The plugin then asks nothing, so that the cluster does not depend on OVN.
    """
    return "interface" in conf and not wishes(conf)


def written(route: str) -> str:
    """A destination as the command ip writes it."""
    network = ipaddress.ip_network(route)
    if network.num_addresses == 1:
        return str(network.network_address)
    return str(network) if network.prefixlen else "default"


class Connected:
    """A container with its addresses and its routes."""

    def __init__(self, plan: chassis.Plan, routes: list[dict[str, str]]) -> None:
        self.plan = plan
        self.routes = routes


def connect(conf: Row, port: attachments.Reservation, netns: str, name: str) -> Connected:
    """Connect a container to a port."""
    made = port.chassis.plan(port.port, wanted_by(conf))
    gateways = {":" in subnet["ipnet"]: subnet["gateway"] for subnet in made.subnets if subnet["gateway"]}
    routes = [
        {"destination": route, "gateway": gateways[":" in route]}
        for route in routes_of(conf)
        if (":" in route) in gateways
    ]
    settings = [str(ipaddress.ip_interface(subnet["ipnet"])) for subnet in made.subnets]
    settings += [f"{written(route['destination'])} via {ipaddress.ip_address(route['gateway'])}" for route in routes]
    port.connect(
        made,
        {**container(), "cni_network": conf["name"], "cni_settings": ", ".join(settings)},
        attachments.Inside(netns, name, routes),
    )
    return Connected(made, routes)


def connect_to_pool(conf: Row, args: Mapping[str, str], pool: str, netns: str, name: str) -> Connected:
    """Connect a pod to a free port. Other pods can take ports meanwhile, and the pool can lose them."""
    with chassis.connected() as host:
        for candidate in attachments.candidates(host, pool):
            try:
                with attachments.reserved(host, candidate, owner(conf, args), seconds=0) as port:
                    made = connect(conf, port, netns, name)
            except Problem as problem:
                if problem.about not in ("used", "port", "chassis"):
                    raise
                continue
            if host.is_in_pool(candidate, pool):
                return made
            attachments.disconnect(container())
    raise Refused(
        LATER,
        (
            f"all ports of the pool {pool} on this host are in use; create more of them, "
            "or wait until another pod has stopped"
        ),
    )


def add(conf: Row, args: Mapping[str, str]) -> Row:
    """Connect a container."""
    if ("interface" in conf) != ("prevResult" in conf):
        raise Refused(
            CONFIGURATION,
            'interface: must be set, such as "ovn0", if the plugin is chained after another one, and only then',
        )
    if passes(conf):
        return dict(conf["prevResult"])
    netns = variable("CNI_NETNS")
    name = conf.get("interface") or variable("CNI_IFNAME")
    if not os.path.exists(netns):
        raise Refused(NO_CONTAINER, f"the network namespace {netns} of the container does not exist")
    pool = wishes(conf).get("pool") if "K8S_POD_NAME" in args and not conf.get("cluster") else None
    if pool:
        made = connect_to_pool(conf, args, f"{args['K8S_POD_NAMESPACE']}_{pool}", netns, name)
    else:
        with chassis.connected() as host:
            wanted = own_port(host, args) if conf.get("cluster") else port_of(conf, args)
            with attachments.reserved(host, wanted, owner(conf, args)) as port:
                made = connect(conf, port, netns, name)
    return add_result(conf, made, netns, name)


def add_result(conf: Row, made: Connected, netns: str, name: str) -> Row:
    """Return the reply to ADD, in the format of the configuration's version."""
    interfaces = [
        {"name": attachments.device_of(made.plan.port)},
        {"name": name, "mac": made.plan.mac, "sandbox": netns},
    ]
    if "interface" in conf:
        # Without its addresses, because CRI-O would add them to those of the pod in the cluster.
        return {**conf["prevResult"], "interfaces": [*(conf["prevResult"].get("interfaces") or []), *interfaces]}
    ips = []
    for subnet in made.plan.subnets:
        ip = {"address": subnet["ipnet"], "interface": 1}
        if subnet["gateway"]:
            ip["gateway"] = subnet["gateway"]
        if conf["cniVersion"].startswith("0."):
            ip["version"] = "6" if ":" in subnet["ipnet"] else "4"
        ips.append(ip)
    routes = [{"dst": route["destination"], "gw": route["gateway"]} for route in made.routes]
    dns = {key: value for key, value in (("nameservers", made.plan.dns), ("search", made.plan.domains)) if value}
    return {
        "cniVersion": conf["cniVersion"],
        "interfaces": interfaces,
        "ips": ips,
        "routes": routes,
        "dns": conf.get("dns") or dns,
    }


def delete(conf: Row, _args: Mapping[str, str]) -> None:
    """Disconnect a container, also if it no longer exists."""
    if not passes(conf):
        attachments.disconnect(container())


def check(conf: Row, _args: Mapping[str, str]) -> None:
    """Check that a container still has its port, addresses and routes."""
    if passes(conf):
        return
    rows = attachments.interfaces(container())
    if not rows or not devices.exists(rows[0]["name"]) or rows[0]["external_ids"].get("ovn-installed") != "true":
        raise Refused(CHANGED, "the interface of the container is not connected to its switch port")
    ip = ["nsenter", f"--net={variable('CNI_NETNS')}", "ip"]
    name = conf.get("interface") or variable("CNI_IFNAME")
    words = []
    for what in (["address"], ["-4", "route"], ["-6", "route"]):
        words += programs.run(*ip, *what, "show", "dev", name).split()
    shown = f" {' '.join(words)} "
    recorded = rows[0]["external_ids"]["cni_settings"].split(", ")
    missing = [setting for setting in recorded if setting and f" {setting} " not in shown]
    if missing:
        raise Refused(CHANGED, f"the interface {name} of the container lacks {', '.join(missing)}")


def collect(conf: Row, _args: Mapping[str, str]) -> None:
    """Disconnect the containers of a network that the runtime does not list."""
    valid = {(one["containerID"], one["ifname"]) for one in conf.get("cni.dev/valid-attachments") or []}
    for row in attachments.interfaces({"cni_network": conf["name"]}):
        ids = {key: row["external_ids"][key] for key in ("container_id", "container_iface")}
        if tuple(ids.values()) not in valid:
            attachments.disconnect(ids)


def status(conf: Row, _args: Mapping[str, str]) -> None:
    """Check that containers can be connected.

    A cluster with a network of its own can always start pods, so its nodes stay ready without OVN.
    """
    if "interface" in conf:
        return
    try:
        chassis.wait_connected(timeout=1)
    except Problem as problem:
        raise Refused(UNAVAILABLE, str(problem)) from None


COMMANDS: dict[str, Callable[[Row, Mapping[str, str]], Row | None]] = {
    "ADD": add,
    "DEL": delete,
    "CHECK": check,
    "GC": collect,
    "STATUS": status,
}


def answer(conf: Row) -> Row | None:
    """Do what the runtime asks for."""
    command = variable("CNI_COMMAND")
    if command == "VERSION":
        return {"cniVersion": conf.get("cniVersion", VERSIONS[-1]), "supportedVersions": VERSIONS}
    if command not in COMMANDS:
        raise Refused(ENVIRONMENT, f"CNI_COMMAND: {command} must be one of {', '.join([*COMMANDS, 'VERSION'])}")
    if conf.get("cniVersion") not in VERSIONS:
        raise Refused(VERSION, f"cniVersion: {conf.get('cniVersion')} must be one of {', '.join(VERSIONS)}")
    if not conf.get("name"):
        raise Refused(CONFIGURATION, "the network has no name")
    args = dict(pair.split("=", 1) for pair in os.environ.get("CNI_ARGS", "").split(";") if "=" in pair)
    return COMMANDS[command](conf, args)


def outcome() -> tuple[int, Row | None]:
    """Return the exit status and the answer."""
    try:
        conf = dict(json.load(sys.stdin))
    except (ValueError, TypeError) as problem:
        return 1, {
            "cniVersion": VERSIONS[-1],
            "code": DECODE,
            "msg": f"the configuration is not a valid JSON object: {problem}",
        }
    try:
        return 0, answer(conf)
    except Refused as refused:
        code = refused.code
        text = str(refused)
    except Problem as problem:
        code = CODES.get(problem.about, OTHER)
        text = WORDS.get(problem.about, "{}").format(problem)
    except OSError as problem:
        code = IO
        text = str(problem)
    except (ValueError, LookupError, TypeError, AttributeError) as problem:
        code = CONFIGURATION
        text = f"the configuration of the network is not valid: {problem!r}"
    return 1, {"cniVersion": conf.get("cniVersion", VERSIONS[-1]), "code": code, "msg": text}


def main() -> int:
    """Print the answer, and return the exit status."""
    exit_status, result = outcome()
    if result is not None:
        print(json.dumps(result), flush=True)
    return exit_status
