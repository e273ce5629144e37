---
argument_specs:
  main:
    short_description: The daemon ovn-northd
    description:
      - Installs and runs C(ovn-northd), which translates the Northbound into the Southbound, on every host of the group
        C(ovn_central). One daemon holds a lock in the Southbound and is active; the others are standby.
      - The daemon is restarted if its options have changed, the active one last.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_northd_state:
        description: V(absent) stops the daemon and masks its unit. By default the value of C(ovn_databases_state).
        type: str
        choices: [present, absent]
      ovn_northd_nb_remotes:
        description:
          - All servers of the Northbound, as V(ssl:192.0.2.1:6641).
          - By default C(ovn_nb_remotes), or port 6641 of every host of C(ovn_central).
        type: list
        elements: str
      ovn_northd_sb_remotes:
        description:
          - All servers of the Southbound, on a port without a role, as V(ssl:192.0.2.1:16642).
          - By default C(ovn_sb_admin_remotes), or port 16642 of every host of C(ovn_central).
        type: list
        elements: str
      ovn_northd_tls:
        description: Whether the connections to the databases use TLS. C(ovn_tls), or V(true), by default.
        type: bool
      ovn_northd_private_key:
        description: File of the private key. C(ovn_tls_private_key), or V(/etc/ovn/tls/key.pem), by default.
        type: path
      ovn_northd_certificate:
        description: File of the certificate. C(ovn_tls_certificate), or V(/etc/ovn/tls/cert.pem), by default.
        type: path
      ovn_northd_ca_cert:
        description: File of the CA certificate. C(ovn_tls_ca_cert), or V(/etc/ovn/tls/ca.pem), by default.
        type: path
      ovn_northd_threads:
        description: Number of threads that compute logical flows, 1 to 256. V(1) computes them in the daemon's main thread. OVN 22.03 ignores it.
        type: int
        default: 1
      ovn_northd_test_programs:
        description:
          - Install C(ovn-controller) and C(ovs-vswitchd), with which tests on this host send real packets in a copy of the network. No daemon is started or
            enabled.
          - It has no effect on a host of the group C(ovn_chassis), which has these programs. V(false) does not remove them.
        type: bool
        default: false
