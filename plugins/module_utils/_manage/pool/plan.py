# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide which ports a pool keeps, adds and drains. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from ipaddress import IPv4Address, IPv6Address, ip_address, ip_network
from typing import Any, NamedTuple, Optional, Union

from ..._base.errors import InvalidValue
from ..._base.text import and_more

Address = Union[IPv4Address, IPv6Address]

_MAC_START = {4: 0x0A, 6: 0x0E}  # marks a locally administered address
_MAC_REST = 2**40


@dataclass(frozen=True)
class Addresses:
    """The addresses from `first` to `last`."""

    first: Address
    last: Address

    @classmethod
    def of(cls, text: str) -> Addresses:
        """Read a range, or a network without the addresses that no host can have."""
        try:
            if "-" in text:
                first, last = map(ip_address, text.replace(" ", "").split("-"))
                if first.version != last.version or int(first) > int(last):
                    raise ValueError
                return cls(first, last)
            network = ip_network(text)
        except ValueError:
            raise InvalidValue(
                f'"{text}" must be a range such as 10.1.0.100-10.1.0.199, or a network such as 10.1.0.128/25',
                option="addresses",
            ) from None
        if network.num_addresses <= 2:
            return cls(network[0], network[-1])
        return cls(network[1], network[-2] if network.version == 4 else network[-1])

    def __contains__(self, address: object) -> bool:
        return isinstance(address, type(self.first)) and int(self.first) <= int(address) <= int(self.last)

    def __str__(self) -> str:
        return f"{self.first}-{self.last}"

    def without(self, taken: Collection[Address]) -> Iterator[Address]:
        """Return the other addresses, the lowest first."""
        every = (type(self.first)(number) for number in range(int(self.first), int(self.last) + 1))
        return (address for address in every if address not in taken)


NONE = Addresses(IPv4Address(1), IPv4Address(0))


class PoolPort(NamedTuple):
    """A port of a pool.

    :param address: its first IP address; `None` if another task has removed it.
    :param inside: whether it is in the switch of the pool.
    :param pooled: whether workloads can take it; otherwise, it is being drained.
    :param used: whether a workload has it.
    :param groups: the port groups that the pool has put it in.
    """

    name: str
    address: Optional[Address]
    chassis: str
    uuid: str = ""
    inside: bool = True
    pooled: bool = True
    used: bool = False
    groups: tuple[str, ...] = ()

    @property
    def mac(self) -> str:
        """The MAC address, which follows from the IP address.

        So neighbors need not learn another one if the port is removed and created again.
        """
        version = self.address.version if self.address else 4
        number = _MAC_START[version] * _MAC_REST + int(self.address or 0) % _MAC_REST
        return ":".join(f"{byte:02x}" for byte in number.to_bytes(6, "big"))


@dataclass(frozen=True)
class PortPool:
    """What a pool contains: `size` ports on each chassis. Without chassis, all of its ports are drained.

    :param key: the value of the key `pool` of its ports.
    :param groups: the port groups of its ports; `None` leaves them as they are.
    """

    key: str
    switch: str = ""
    addresses: Addresses = NONE
    chassis: tuple[str, ...] = ()
    size: int = 0
    groups: Optional[tuple[str, ...]] = None

    @classmethod
    def of(cls, params: Mapping[str, Any]) -> PortPool:
        """Read the options of the module."""
        names = {option: params[option] for option in ("namespace", "name") if params[option] is not None}
        for option, name in names.items():
            if not name or "_" in name:
                raise InvalidValue(
                    f'"{name}" must not be empty or contain "_", which separates the namespace from the name',
                    option=option,
                )
        key = "_".join(names.values())
        if params["state"] == "absent":
            return cls(key)
        if not params["chassis"] or "" in params["chassis"]:
            raise InvalidValue(
                "must contain names of chassis", option="chassis", remedy="to drain the whole pool, use state: absent"
            )
        if params["size"] < 1:
            raise InvalidValue(
                f"{params['size']} must be at least 1",
                option="size",
                remedy="to drain the whole pool, use state: absent",
            )
        groups = None if params.get("port_groups") is None else tuple(params["port_groups"])
        return cls(
            key,
            params["switch"],
            Addresses.of(params["addresses"]),
            tuple(dict.fromkeys(params["chassis"])),
            params["size"],
            groups,
        )


@dataclass
class PoolPlan:
    """The ports that a pool has, and those that it will have.

    :param kept: existing ports of the pool, with those that return to it.
    :param leaving: ports that the pool no longer needs. Workloads still use some of them.
    :param groups: the names of the port groups that the kept and the new ports get.
    """

    before: list[PoolPort]
    kept: list[PoolPort] = field(default_factory=list)
    leaving: list[PoolPort] = field(default_factory=list)
    new: list[PoolPort] = field(default_factory=list)
    groups: Optional[tuple[str, ...]] = None

    @property
    def after(self) -> list[PoolPort]:
        """The ports when the plan has been carried out."""
        draining = [port._replace(pooled=False) for port in self.leaving if port.used]
        pooled = [port._replace(pooled=True) for port in (*self.kept, *self.new)]
        if self.groups is not None:
            pooled = [port._replace(groups=self.groups) for port in pooled]
        return [*pooled, *draining]


def plan(pool: PortPool, ports: Iterable[PoolPort]) -> PoolPlan:
    """Keep as many of the existing ports as possible, first those of the pool, and of these the ones in use.

    :raises InvalidValue: the range has too few addresses.
    """
    planned = PoolPlan(list(ports))
    missing_ports = {}
    for chassis in pool.chassis:
        fitting = [
            port
            for port in planned.before
            if port.inside and port.chassis == chassis and port.address in pool.addresses
        ]
        fitting.sort(key=lambda port: (not port.pooled, not port.used, int(port.address or 0)))
        planned.kept += fitting[: pool.size]
        missing_ports[chassis] = pool.size - len(fitting[: pool.size])
    kept = set(planned.kept)
    planned.leaving = [port for port in planned.before if port not in kept]
    taken = {port.address for port in planned.after if port.address}
    free = pool.addresses.without(taken)
    for chassis, missing in missing_ports.items():
        for _number in range(missing):
            address = next(free, None)
            if address is None:
                raise InvalidValue(_too_small(pool, planned), option="addresses")
            planned.new.append(PoolPort(f"{pool.key}-{address}", address, chassis))
    return planned


def _too_small(pool: PortPool, planned: PoolPlan) -> str:
    draining = sum(port.used and port.address in pool.addresses for port in planned.leaving)
    and_used = f", {and_more(draining)} that workloads still use" if draining else ""
    needed = f"{pool.size} for each of {len(pool.chassis)} chassis{and_used}"
    return f"{pool.addresses} has too few addresses; the pool needs {needed}. Choose a larger range, or a smaller size"
