---
argument_specs:
  main:
    short_description: Announce OVN addresses over BGP
    description:
      - Runs BIRD on a gateway chassis. BIRD announces the logical routers' floating IPs, load balancer addresses and networks to the fabric switches, and can
        learn routes from these switches.
      - Requires OVN 25.03 or later.
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_bgp_state:
        description: V(absent) stops BIRD or FRR, and removes its configuration.
        type: str
        choices: [present, absent]
        default: present
      ovn_bgp_as:
        description: AS number of this site. Required.
        type: str
        default: ""
      ovn_bgp_neighbors:
        description: The fabric switches (BGP peers). Each session carries routes of the same IP version as the neighbor's address. Required.
        type: list
        elements: raw # with dict, Ansible would validate the entries, and quote their passwords in its errors
        default: []
        options:
          address:
            description: Address of the neighbor. It must be in the same subnet as the host and a router's external port.
            type: str
            required: true
          as:
            description: AS number of the neighbor.
            type: str
            required: true
          password:
            description:
              - Session password (TCP MD5), up to 80 bytes long. It must not contain quotation marks. With O(ovn_bgp_evpn), it must not contain whitespace
                either.
            type: str
      ovn_bgp_routers:
        description:
          - The routes to announce for each logical router, keyed by router name.
          - C(announce) is a list of any of V(floating_ips), V(load_balancers), V(networks) and V(static_routes).
          - C(prefixes) limits the announcements to the listed prefixes. It is required with C(announce).
          - With C(learn), the router also uses the routes that the neighbors announce.
        type: dict
        default: {}
      ovn_bgp_evpn:
        description:
          - The VNI of each logical switch that EVPN connects to the fabric, keyed by switch name. Requires OVN 26.03 or later.
          - With EVPN, the host runs FRR instead of BIRD, and cannot announce router addresses.
        type: dict
        default: {}
      ovn_bgp_addresses:
        description: Addresses to assign to O(ovn_bgp_interface), in CIDR notation. You can omit addresses that are already configured on the host.
        type: list
        elements: str
        default: []
      ovn_bgp_interface:
        description: The interface for O(ovn_bgp_addresses). Defaults to the bridge of the first physical network in C(ovn_controller_bridge_mappings).
        type: str
      ovn_bgp_bfd_interval:
        description: Interval between BFD packets, in milliseconds. A neighbor is considered down after three missed packets. V(0) disables BFD.
        type: int
        default: 200
      ovn_bgp_learn_limit:
        description: Maximum number of routes that a neighbor may announce to BIRD. Routes above the limit are ignored.
        type: int
        default: 1000
      ovn_bgp_evpn_limit:
        description:
          - Maximum number of EVPN routes that a neighbor may announce, across all VNIs in the fabric. V(0) means no limit.
          - FRR cannot ignore routes above the limit. Instead, it closes the session and retries every minute.
        type: int
        default: 0
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_nb_remotes: {type: list, elements: str, description: "Shared variable. Northbound addresses."}
      ovn_sb_admin_remotes: {type: list, elements: str, description: "Shared variable. Addresses of the unrestricted Southbound."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
