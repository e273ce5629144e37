---
argument_specs:
  main:
    short_description: Run the Northbound and Southbound databases
    description:
      - Installs and runs OVN's two database servers on the hosts in the C(ovn_central) group, as Raft clusters, as standalone servers, or under Pacemaker.
      - The role inspects the database files and servers on all hosts to decide whether each host creates a cluster, joins it, leaves it or remains a member.
        Members are added and removed only if every host in the group is reachable.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_databases_mode:
        description:
          - V(raft) runs a cluster of 1, 3 or 5 hosts, which survives the loss of 0, 1 or 2 hosts. The role refuses to create a cluster with an even number of
            hosts, and warns if an existing cluster grows to an even number.
          - V(standalone) runs the databases on a single host.
          - V(active-backup) uses two hosts in a Pacemaker cluster. The active host serves O(ovn_databases_virtual_address), and the backup host keeps a
            replica.
        type: str
        choices: [raft, standalone, active-backup]
        default: raft
      ovn_databases_virtual_address:
        description:
          - With O(ovn_databases_mode=active-backup), the virtual IP address that follows the active host. Choose an unused address in a subnet that both hosts
            share. Write an IPv6 address without brackets.
          - Set this variable for all hosts in the inventory. All clients connect to this address, including C(ovn-northd) and the chassis.
        type: str
        default: ""
      ovn_databases_state:
        description:
          - Set V(absent) for a host to remove the host from both clusters and move its database files aside. Afterward, remove the host from the C(ovn_central)
            group.
        type: str
        choices: [present, absent]
        default: present
      ovn_databases_address:
        description:
          - The default for O(ovn_databases_listen_addresses). It must be configured on the host. Write an IPv6 address without brackets.
          - Defaults to C(ovn_address) if set, otherwise to the address of the default route's interface.
          - Raft members and the other roles always connect to that default, so set C(ovn_address) in the inventory instead. The role refuses to create a
            cluster if the two differ. To change a member's address, remove the member and add it again.
        type: str
      ovn_databases_listen_addresses:
        description:
          - The addresses on which the servers listen for clients. Defaults to O(ovn_databases_address).
          - With O(ovn_databases_mode=active-backup), the list must be the same on both hosts, and defaults to O(ovn_databases_virtual_address).
        type: list
        elements: str
      ovn_databases_tls:
        description: Whether clients and members use TLS. Plain TCP provides no authentication. Defaults to C(ovn_tls) if set, otherwise to V(true).
        type: bool
      ovn_databases_private_key:
        description: Path to the private key. Defaults to C(ovn_tls_private_key) if set, otherwise to V(/etc/ovn/tls/key.pem).
        type: path
      ovn_databases_certificate:
        description: Path to the certificate. Defaults to C(ovn_tls_certificate) if set, otherwise to V(/etc/ovn/tls/cert.pem).
        type: path
      ovn_databases_ca_cert:
        description: Path to the CA certificate. Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      ovn_databases_drop_tls:
        description:
          - Whether the role may replace the TLS listeners of a running server with plain TCP. The C(convert) playbook sets this variable.
        type: bool
        default: false
      ovn_databases_start_empty:
        description:
          - Whether the role may create empty databases although a chassis has workloads or the lost databases have backups. All workloads lose their network
            until you apply it again. Set it for one run, with C(-e).
        type: bool
        default: false
      ovn_databases_rbac:
        description:
          - Whether clients on Southbound port 6642 get the V(ovn-controller) RBAC role, which limits what a chassis can write. Port 16642, which
            ovn-northd and operators use, is unrestricted.
          - Requires TLS, because the certificate identifies the client. Defaults to the value of O(ovn_databases_tls).
        type: bool
      ovn_databases_election_timer:
        description:
          - Raft election timer, in milliseconds. If the members do not hear from the leader for this long, they elect a new leader.
          - The role sets the timer when it creates the cluster. It applies later changes in steps, as the servers require.
          - The leader changes whenever its host pauses for longer than the timer, as an overloaded or migrating virtual machine can.
        type: int
        default: 10000
      ovn_databases_inactivity_probe:
        description: How long a client connection can be idle before the server probes it, in milliseconds.
        type: int
        default: 60000
      ovn_databases_backup:
        description:
          - Whether a systemd timer on the hosts backs up both databases, independently of Ansible. The files use the same format as
            M(northbound.ovn.ovsdb_backup). If no host has a backup, the role takes the first one.
          - In a cluster of several hosts, the leader skips the backup, because a server does not respond while it writes out a large database. In a cluster of
            three, two hosts take backups, so at least one backup survives the loss of a host.
        type: bool
        default: true
      ovn_databases_backup_schedule:
        description: Backup schedule in C(systemd.time(7\)) syntax, for example V(hourly). Each host adds a random delay of up to one hour.
        type: str
        default: daily
      ovn_databases_backup_keep:
        description:
          - Number of backups to keep per database and host. V(0) keeps all backups.
          - If it is not set, the backups reach back eight weeks. The timer keeps the newest 14, and the first backup of each of the last 57 days that have one.
        type: int
      ovn_databases_backup_directory:
        description: Directory in which the backups are stored.
        type: path
        default: /var/backups/ovn
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_address: {type: str, description: "Shared variable. Management address of the host. For database hosts and relays, set it in the inventory."}
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_release: {type: str, description: "Shared variable. OVN release in Enterprise Linux package names."}
      ovn_openvswitch_release: {type: str, description: "Shared variable. Open vSwitch release in Enterprise Linux package names."}
      ovn_firewall_refuse: {type: str, description: "Which hosts the port filter blocks. See the C(ovn_firewall) role."}
      ovn_firewall_clients: {type: list, elements: str, description: "Addresses and networks that the port filter admits. See the C(ovn_firewall) role."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
