---
argument_specs:
  main:
    short_description: Issue TLS certificates for OVN daemons
    description:
      - Sets up a private key, a certificate and the CA certificate on every host.
      - Each host generates its own key, which never leaves the host. The CA key is generated on O(ovn_pki_ca_host), and is copied to the other central hosts.
        The role stores no keys or certificates on the control node.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_pki_mode:
        description:
          - V(authority) creates a small CA on O(ovn_pki_ca_host), and uses it to sign the certificates.
          - V(provided) validates and uses the files that are already on the host.
        type: str
        choices: [authority, provided]
        default: authority
      ovn_pki_private_key:
        description:
          - Path to the private key. The file's mode is 0600, or 0640 on Enterprise Linux.
          - Defaults to C(ovn_tls_private_key) if set, otherwise to V(/etc/ovn/tls/key.pem).
        type: path
      ovn_pki_certificate:
        description: Path to the certificate. Defaults to C(ovn_tls_certificate) if set, otherwise to V(/etc/ovn/tls/cert.pem).
        type: path
      ovn_pki_ca_cert:
        description: Path to the CA certificate. Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      ovn_pki_common_name:
        description:
          - Common name in the certificate. It must match the host's system-id, because the Southbound's role-based access control compares the common name with
            the chassis name.
          - Defaults to C(ovn_system_id) if set, otherwise to the host's inventory name.
        type: str
      ovn_pki_subject_alt_names:
        description: Subject alternative names in the certificate. Defaults to the host's inventory name and management address.
        type: list
        elements: str
      ovn_pki_group:
        description:
          - Group that can read the private key, such as V(neutron). Set this variable for a database client that does not run as root.
          - Defaults to the group of OVN's daemons. If the daemons do not run as root, as on Enterprise Linux, keep the default and add the client's user to the
            daemons' group.
        type: str
        default: ""
      ovn_pki_usages:
        description:
          - Extended key usages of the certificate. Defaults to V([client]) for a host that is only in C(ovn_chassis) or C(ovn_clients), and to V([server,
            client]) for other hosts.
          - The role replaces a certificate that lacks one of these usages.
        type: list
        elements: str
        choices: [server, client]
      ovn_pki_northbound:
        description:
          - Whether the certificate grants access to the Northbound and the interconnection databases. Defaults to V(false) for a host that is only in
            C(ovn_chassis), C(ovn_sb_relay) or C(ovn_vtep), and to V(true) for other hosts.
          - The role refuses a new host that is in no OVN group, unless the inventory sets this variable.
          - If a program on a chassis, such as Incus, uses this certificate to write to the Northbound, add the chassis to the C(ovn_clients) group.
        type: bool
      ovn_pki_days:
        description: Lifetime of a certificate, in days. The role renews a certificate in the last third of this time, or if it has another lifetime.
        type: int
        default: 3650
      ovn_pki_renew_days:
        description: The role always renews a certificate that expires within this many days. With O(ovn_pki_mode=provided), it rejects such a certificate.
        type: int
        default: 30
      ovn_pki_ca_host:
        description: The managed host that holds the CA. Defaults to the first host in the C(ovn_central) group.
        type: str
      ovn_pki_ca_copies:
        description:
          - Whether every central host keeps a copy of the CA, including its key.
          - The role signs with a copy while O(ovn_pki_ca_host) is unreachable or has lost the CA.
          - Defaults to V(true), unless O(ovn_pki_ca_host) is outside the C(ovn_central) group.
        type: bool
      ovn_pki_import_ca_cert:
        description:
          - Path to an existing CA certificate on O(ovn_pki_ca_host). The role imports this CA instead of creating one, so that existing certificates remain
            valid. The variable has no effect once the host holds a CA.
          - The certificate must be a CA certificate that remains valid for at least O(ovn_pki_renew_days) days. If it is an intermediate CA, the
            certificates of the CAs above it must follow it in the file.
        type: str
        default: ""
      ovn_pki_import_ca_key:
        description:
          - The private key for O(ovn_pki_import_ca_cert), without a passphrase. Give either the path of a file on the control node, or the key itself in
            PEM format. The file or the variable can be encrypted with Ansible Vault.
        type: str
        default: ""
      ovn_pki_ca_directory:
        description: Directory on O(ovn_pki_ca_host) in which the CA is stored. The directory's mode is 0700.
        type: path
        default: /etc/ovn/pki
      ovn_pki_ca_common_name:
        description: Common name of the CA.
        type: str
        default: OVN CA
      ovn_pki_ca_days:
        description:
          - Lifetime of the CA certificate, in days.
          - The role extends the CA with the same key in the last third of this time, or if the CA has a shorter lifetime. It does not extend an imported CA.
        type: int
        default: 7300
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_address: {type: str, description: "Shared variable. Management address of the host. For database hosts and relays, set it in the inventory."}
      ovn_system_id: {type: str, description: "Shared variable. Chassis name, and the common name in the host's certificate."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
