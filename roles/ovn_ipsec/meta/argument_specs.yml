---
argument_specs:
  main:
    short_description: Prepare a chassis to encrypt its tunnels
    description:
      - Installs the Open vSwitch IPsec daemon and strongSwan, and issues their certificate.
      - With O(ovn_ipsec=true), it turns encryption on once all chassis are prepared, and blocks unencrypted tunnel packets from then on.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_ipsec_system_id:
        description: Name of the chassis. Defaults to C(ovn_system_id) if set, otherwise to the host's inventory name.
        type: str
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_system_id: {type: str, description: "Shared variable. Chassis name, and the common name in the host's certificate."}
      ovn_ipsec: {type: bool, description: "Shared variable. Whether the tunnels are encrypted."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
