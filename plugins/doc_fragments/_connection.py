# Copyright (c) 2026, the northbound.ovn authors
# GNU General Public License v3.0 or later (see LICENSES/GPL-3.0-or-later.txt or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Connection options of the modules that use an OVN database. Private to the northbound.ovn collection."""

from __future__ import annotations


class ModuleDocFragment:
    """`.nb` is for Northbound modules, `.wait` for those that write; `.sb` is for Southbound modules."""

    DOCUMENTATION = r"""
requirements:
  - ovs (the Python library of Open vSwitch)
  - netaddr
options:
  private_key:
    description:
      - Path of the PEM file with the private key, on the host that runs the module.
      - Required, with O(certificate) and O(ca_cert), if a remote starts with V(ssl:).
      - If not given, the environment variable E(OVN_PRIVATE_KEY) is used.
    type: path
  certificate:
    description:
      - Path of the PEM file with the certificate that belongs to O(private_key).
      - If not given, the environment variable E(OVN_CERTIFICATE) is used.
    type: path
  ca_cert:
    description:
      - Path of the PEM file with the certificate of the CA that signed the server's certificate.
      - If not given, the environment variable E(OVN_CA_CERT) is used.
    type: path
  timeout:
    description:
      - Time limit for the whole task in seconds, including connecting, retries after a change of leader, and waiting.
    type: int
    default: 30
"""

    NB = r"""
options:
  remotes:
    description:
      - Addresses of the Northbound database, as V(unix:/PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT). Write IPv6
        addresses in brackets.
      - List all members of a cluster. The module tries them in random order until it finds a usable one.
      - If not given, the environment variable E(OVN_NB_DB) is used (comma-separated), as C(ovn-nbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnnb_db.sock"]
  leader_only:
    description:
      - Use only the leader of a cluster, as C(ovn-nbctl) does by default. Other members may have older data.
      - If O(remotes) is a single socket of the host, every member is used, because it passes changes on to the leader.
    type: bool
    default: true
"""

    SB = r"""
options:
  remotes:
    description:
      - Addresses of the Southbound database, as V(unix:/PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT). Write IPv6
        addresses in brackets.
      - List all members of a cluster, or relays. The module tries them in random order until it finds a usable one.
      - If not given, the environment variable E(OVN_SB_DB) is used (comma-separated), as C(ovn-sbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
  leader_only:
    description:
      - Use only the leader of a cluster, as C(ovn-sbctl) does by default.
      - With V(false), the module reads from any member or relay. This takes load off the leader; the data may be
        slightly older.
    type: bool
    default: false
"""

    SB_REMOTES = r"""
options:
  sb_remotes:
    description:
      - Addresses of the Southbound database. After waiting for a change, the module reads there which rows have no
        effect or which chassis are late. If the database is unreachable, the task continues without this information.
      - If not given, the environment variable E(OVN_SB_DB) is used (comma-separated), as C(ovn-sbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
"""

    SB_NEEDED = r"""
options:
  sb_remotes:
    description:
      - Addresses of the Southbound database, which the module needs as well. They have the same form as O(remotes).
      - If not given, the environment variable E(OVN_SB_DB) is used (comma-separated), as C(ovn-sbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnsb_db.sock"]
"""

    TRACE = r"""
options:
  nb_remotes:
    description:
      - Addresses of the Northbound database. The module looks up there which rows decided about the packet.
      - With an empty list, the module does not look them up and returns V(null) for the rows.
      - If not given, the environment variable E(OVN_NB_DB) is used (comma-separated), as C(ovn-nbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovnnb_db.sock"]
  executable:
    description: Path of C(ovn-trace), if it is not in E(PATH).
    type: path
  archive:
    description:
      - Path of an archive of the playbook C(northbound.ovn.collect), on the host that runs the module. Its databases
        replace O(remotes) and O(nb_remotes), so the module opens no connection to a site.
      - The Southbound is used as it was, with its logical flows, chassis and port bindings. This needs C(ovsdb-server).
    type: path
"""

    ANSWER = r"""
options:
  answer_by:
    description:
      - With V(packets), the module sends real packets through a copy of the network, in a temporary directory.
        C(ovn-northd), C(ovn-controller) and Open vSwitch run it there, and the module acts as the hosts. They make
        complete exchanges, such as a TCP handshake with a request and its reply. This needs no root privileges, opens
        no network port, and sends nothing into the network itself.
      - With V(simulation), C(ovn-trace) computes the path of each packet.
      - V(auto) means V(packets) if the programs are installed, have the release of the site, and the copy needs at most
        2000 ports, 16 chassis and 80 % of O(timeout). Otherwise it means V(simulation), with a warning, and
        RV(simulated_because) says why. If a daemon of the copy dies, the task fails.
      - In the copy, ports and gateways are on the same chassis as in the running network. Physical networks have a host
        for each address in question, and routers that reach all other networks.
    type: str
    choices: [auto, packets, simulation]
    default: auto
  without:
    description:
      - Names of chassis that have failed, to test whether the network survives it. This requires real packets.
      - Each of their gateways is on the next chassis of its list, and their workloads are off.
    type: list
    elements: str
    default: []
"""

    COPY = r"""
options:
  src:
    description:
      - Path of a file on the host that runs the module. Its network is used instead of the running one, so the module
        needs no access to a site.
      - Either a backup of the Northbound, as the playbook C(northbound.ovn.backup) and M(northbound.ovn.ovsdb_backup)
        write it, or a document in YAML or JSON, as for M(northbound.ovn.topology) or from
        M(northbound.ovn.topology_info), or a short form as in O(with).
    type: path
  document:
    description:
      - A document or short form in place of the file in O(src).
      - Without O(placement), a short form without C(uplink.chassis) gets the gateways V(gateway-1) and V(gateway-2).
    type: dict
  placement:
    description:
      - Path of a backup of the Southbound that belongs to O(src). Ports, gateways and physical networks are then on the
        same chassis as in its site.
      - Without it, they are on the chassis that the rows of the Northbound name.
    type: path
  with:
    description:
      - A document as for M(northbound.ovn.topology), such as one with a new ACL or route. It is applied to a copy of
        the network, which is then used instead.
      - Or a short form, which has the options of M(northbound.ovn.network). It is applied as that module does it, with
        the same addresses and gateways, and needs neither O(owner) nor O(exact). Options such as C(wait) are ignored in
        it.
    type: dict
  owner:
    description: Owner of the document in O(with), as in M(northbound.ovn.topology), and of a document in O(src) that
      has no marks of owners.
    type: str
  prune:
    description: As in M(northbound.ovn.topology), for O(with).
    type: bool
    default: false
  exact:
    description: As in M(northbound.ovn.topology), for O(with).
    type: bool
    default: false
  managed_elsewhere:
    description: As in M(northbound.ovn.topology), for O(with).
    type: list
    elements: str
"""

    WAIT = r"""
options:
  wait:
    description:
      - What to wait for after a change, as C(ovn-nbctl --wait) does. If nothing changed, the task does not wait.
      - V(sb) waits until C(ovn-northd) has updated the Southbound database.
      - V(hv) also waits until every chassis has installed the flows. If O(timeout) expires, the error lists the chassis
        that are late.
      - Since OVN 26.09, a new backend with a health check gets no connections until it has answered. So after a change
        of a load balancer, V(hv) also waits for the first checks of each backend whose port is up, and warns about
        those that stay offline.
      - After waiting, the task warns about rows that it has written and that have no effect or a wrong one. These are
        routes, routing policies and NAT rules without logical flows, ports that share an address with another port of
        the switch, and ports that got no dynamic address from OVN.
    type: str
    choices: [none, sb, hv]
    default: none
"""

    IC = r"""
options:
  remotes:
    description:
      - Addresses of the Interconnection Northbound database, as V(unix:/PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT).
        Write IPv6 addresses in brackets.
      - List all members of a cluster. The module tries them in random order until it finds a usable one.
      - If not given, the environment variable E(OVN_IC_NB_DB) is used (comma-separated), as C(ovn-ic-nbctl) does.
    type: list
    elements: str
    default: ["unix:/var/run/ovn/ovn_ic_nb_db.sock"]
  leader_only:
    description:
      - Use only the leader of a cluster, as C(ovn-ic-nbctl) does by default. Other members may have older data.
      - If O(remotes) is a single socket of the host, every member is used, because it passes changes on to the leader.
    type: bool
    default: true
"""

    NB_OR_IC = r"""
options:
  database:
    description:
      - Database that contains the row, V(nb) for the Northbound or V(ic_nb) for the Interconnection Northbound. Each
        has its own rows.
      - With V(ic_nb), set O(remotes) in the task itself. C(module_defaults) of the group C(northbound.ovn.nb) contain
        the addresses and TLS files of the Northbound.
      - With V(ic_nb), O(wait=sb) waits for every C(ovn-ic), and O(wait=hv) is not supported.
    type: str
    choices: [nb, ic_nb]
    default: nb
  remotes:
    description:
      - Addresses of the database, as V(unix:/PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT). Write IPv6 addresses in
        brackets.
      - List all members of a cluster. The module tries them in random order until it finds a usable one.
      - If not given, the environment variable E(OVN_NB_DB) is used (comma-separated), and without it
        V(unix:/var/run/ovn/ovnnb_db.sock).
      - With O(database=ic_nb), these are E(OVN_IC_NB_DB) and V(unix:/var/run/ovn/ovn_ic_nb_db.sock).
    type: list
    elements: str
  leader_only:
    description:
      - Use only the leader of a cluster, as C(ovn-nbctl) does by default. Other members may have older data.
      - If O(remotes) is a single socket of the host, every member is used, because it passes changes on to the leader.
    type: bool
    default: true
"""

    ANY = r"""
options:
  database:
    description:
      - Database that contains the tables, by the name of its schema.
    type: str
    choices: [OVN_Northbound, OVN_Southbound, OVN_IC_Northbound, OVN_IC_Southbound, Open_vSwitch, hardware_vtep]
    default: OVN_Northbound
  remotes:
    description:
      - Addresses of the database, as V(unix:/PATH), V(tcp:HOST:PORT) or V(ssl:HOST:PORT). Write IPv6 addresses in
        brackets.
      - List all members of a cluster. The module tries them in random order until it finds a usable one.
      - If not given, the environment variable of OVN's own tool for the database is used (comma-separated),
        E(OVN_NB_DB), E(OVN_SB_DB), E(OVN_IC_NB_DB) or E(OVN_IC_SB_DB). Without it, the local socket is used,
        V(ovnnb_db.sock), V(ovnsb_db.sock), V(ovn_ic_nb_db.sock) or V(ovn_ic_sb_db.sock) in V(/var/run/ovn).
      - For V(Open_vSwitch) and V(hardware_vtep) the default is V(unix:/var/run/openvswitch/db.sock).
    type: list
    elements: str
  leader_only:
    description:
      - Use only the leader of a cluster, as OVN's own tools do by default. Other members may have older data.
      - If O(remotes) is a single socket of the host, every member is used, because it passes changes on to the leader.
    type: bool
    default: true
"""

    IC_WAIT = r"""
options:
  wait:
    description:
      - What to wait for after a change, as C(ovn-ic-nbctl --wait) does. If nothing changed, the task does not wait.
      - V(sb) waits until the C(ovn-ic) of every deployment has applied the change to its own Northbound database. Needs
        OVN 24.03.
    type: str
    choices: [none, sb]
    default: none
"""
