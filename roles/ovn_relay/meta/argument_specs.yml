---
argument_specs:
  main:
    short_description: Run Southbound relays
    description:
      - Runs a Southbound relay on every host in the C(ovn_sb_relay) group. A relay replicates the database, serves reads from the chassis, and forwards their
        writes to the central hosts.
      - If the group contains any hosts, the chassis connect to the relays instead of the central hosts.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_relay_address:
        description:
          - Address on which the relay listens for chassis, on port 6652.
          - Defaults to C(ovn_address) if set, otherwise to the address of the default route's interface.
        type: str
      ovn_relay_sb_remotes:
        description:
          - Addresses of the Southbound servers to replicate, such as V(ssl:192.0.2.1:16642). Use a port that is not restricted by RBAC.
          - Defaults to C(ovn_sb_admin_remotes) if set, otherwise to port 16642 on every host in C(ovn_central).
        type: list
        elements: str
      ovn_relay_rbac:
        description: Whether RBAC limits what a chassis can write. Defaults to C(ovn_databases_rbac) if set, otherwise to C(ovn_relay_tls).
        type: bool
      ovn_relay_tls:
        description: Whether all connections use TLS. Defaults to C(ovn_tls) if set, otherwise to V(true).
        type: bool
      ovn_relay_private_key:
        description: Path to the private key. Defaults to C(ovn_tls_private_key) if set, otherwise to V(/etc/ovn/tls/key.pem).
        type: path
      ovn_relay_certificate:
        description: Path to the certificate. Defaults to C(ovn_tls_certificate) if set, otherwise to V(/etc/ovn/tls/cert.pem).
        type: path
      ovn_relay_ca_cert:
        description: Path to the CA certificate. Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      ovn_relay_inactivity_probe:
        description: How long a connection to a chassis or a Southbound server can be idle before the relay probes it, in milliseconds.
        type: int
        default: 60000
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_address: {type: str, description: "Shared variable. Management address of the host. For database hosts and relays, set it in the inventory."}
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_sb_admin_remotes: {type: list, elements: str, description: "Shared variable. Addresses of the unrestricted Southbound."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
