---
argument_specs:
  main:
    short_description: Connect the networks of several sites
    description:
      - Installs and runs C(ovn-ic) on the hosts in the C(ovn_central) group, and joins the site to the interconnection as an availability zone.
      - The C(northbound.ovn.interconnect) playbook also runs the role's C(gateway) tasks on the chassis, and its C(databases) tasks on the hosts in the
        C(ovn_interconnect) group, which serve the interconnection databases.
      - Requires Debian or Ubuntu, and has only been tested on Debian.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_interconnect_zone:
        description: Name of this site. It must be unique among the connected sites. Required.
        type: str
        default: ""
      ovn_interconnect_state:
        description: V(absent) removes the site and its transit switch ports from the interconnection, and stops C(ovn-ic).
        type: str
        choices: [present, absent]
        default: present
      ovn_interconnect_addresses:
        description:
          - IP addresses or host names of the interconnection databases. Defaults to the addresses of the hosts in the C(ovn_interconnect) group.
          - Define that group in only one site's inventory, and set this variable in the other sites.
        type: list
        elements: str
      ovn_interconnect_ca_certs:
        description:
          - The other sites' CA certificates, as strings in PEM format. Not needed if all sites use the same CA.
          - Only C(ovn-ic) and the interconnection databases trust these certificates.
        type: list
        elements: str
        default: []
      ovn_interconnect_options:
        description:
          - C(NB_Global) options for C(ovn-ic), under their OVN key names. V(null) removes an option.
          - By default, the site advertises its own routes and learns the other sites' routes.
        type: dict
        default: {ic-route-adv: true, ic-route-learn: true}
      ovn_interconnect_gateway:
        description: Whether this chassis creates tunnels to other sites. Defaults to the value of C(ovn_controller_gateway).
        type: bool
      ovn_interconnect_restore:
        description:
          - Whether to recreate lost interconnection databases from the newest backup on their hosts. With V(false), the role fails if the databases are lost.
        type: bool
        default: false
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_nb_remotes: {type: list, elements: str, description: "Shared variable. Northbound addresses."}
      ovn_sb_admin_remotes: {type: list, elements: str, description: "Shared variable. Addresses of the unrestricted Southbound."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
