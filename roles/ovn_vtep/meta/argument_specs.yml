---
argument_specs:
  main:
    short_description: Connect a hardware VTEP gateway
    description:
      - Installs and runs C(ovn-controller-vtep), which connects a physical switch's C(hardware_vtep) database to the Southbound. You can then use a V(vtep)
        port to connect a logical switch to the machines behind the physical switch.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_vtep_database:
        description: Address of the switch's database, for example V(ssl:192.0.2.40:6640). Required.
        type: str
        default: ""
      ovn_vtep_switch:
        description: Name of the switch in its database's C(Physical_Switch) table. The switch's chassis in the Southbound gets the same name. Required.
        type: str
        default: ""
      ovn_vtep_sb_remotes:
        description:
          - Addresses of all Southbound servers, such as V(ssl:192.0.2.1:6642).
          - Defaults to C(ovn_sb_remotes) if set, otherwise to port 6642 on every host in C(ovn_central).
        type: list
        elements: str
      ovn_vtep_private_key:
        description: Path to the private key.
        type: path
        default: /etc/ovn/vtep/key.pem
      ovn_vtep_certificate:
        description: Path to the certificate. Its common name must match O(ovn_vtep_switch).
        type: path
        default: /etc/ovn/vtep/cert.pem
      ovn_vtep_ca_cert:
        description:
          - Path to a file that contains the CA certificates for both the Southbound and the switch.
          - Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_sb_remotes: {type: list, elements: str, description: "Shared variable. Southbound addresses for chassis."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to exclude OVN from unattended upgrades. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
