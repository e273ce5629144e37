---
argument_specs:
  main:
    short_description: Run the ovn-northd daemon
    description:
      - Installs and runs C(ovn-northd), which translates the Northbound into the Southbound, on every host in the C(ovn_central) group. The instance that holds
        a lock in the Southbound is active, and the others are on standby.
      - If the options change, the role restarts the instances, with the active instance last.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_northd_state:
        description: V(absent) stops the daemon and masks its unit. Defaults to the value of C(ovn_databases_state).
        type: str
        choices: [present, absent]
      ovn_northd_nb_remotes:
        description:
          - Addresses of all Northbound servers, such as V(ssl:192.0.2.1:6641).
          - Defaults to C(ovn_nb_remotes) if set, otherwise to port 6641 on every host in C(ovn_central).
        type: list
        elements: str
      ovn_northd_sb_remotes:
        description:
          - Addresses of all Southbound servers, such as V(ssl:192.0.2.1:16642). Use a port that is not restricted by RBAC.
          - Defaults to C(ovn_sb_admin_remotes) if set, otherwise to port 16642 on every host in C(ovn_central).
        type: list
        elements: str
      ovn_northd_tls:
        description: Whether the database connections use TLS. Defaults to C(ovn_tls) if set, otherwise to V(true).
        type: bool
      ovn_northd_private_key:
        description: Path to the private key. Defaults to C(ovn_tls_private_key) if set, otherwise to V(/etc/ovn/tls/key.pem).
        type: path
      ovn_northd_certificate:
        description: Path to the certificate. Defaults to C(ovn_tls_certificate) if set, otherwise to V(/etc/ovn/tls/cert.pem).
        type: path
      ovn_northd_ca_cert:
        description: Path to the CA certificate. Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      ovn_northd_threads:
        description: Number of threads that compute logical flows, from 1 to 256. V(1) uses only the main thread. OVN 22.03 ignores this setting.
        type: int
        default: 1
      ovn_northd_test_programs:
        description:
          - Whether to install C(ovn-controller) and C(ovs-vswitchd), so that tests on this host can send real packets through a sandbox. No daemon is started
            or enabled.
          - The variable has no effect on hosts in the C(ovn_chassis) group, where both programs are already installed. V(false) does not uninstall the
            programs.
          - The programs get the version of the installed OVN. If the package sources do not provide it, the role says so and continues.
        type: bool
        default: true
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_nb_remotes: {type: list, elements: str, description: "Shared variable. Northbound addresses."}
      ovn_sb_admin_remotes: {type: list, elements: str, description: "Shared variable. Addresses of the unrestricted Southbound."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_release: {type: str, description: "Shared variable. OVN release in Enterprise Linux package names."}
      ovn_openvswitch_release: {type: str, description: "Shared variable. Open vSwitch release in Enterprise Linux package names."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
