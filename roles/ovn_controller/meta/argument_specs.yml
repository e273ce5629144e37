---
argument_specs:
  main:
    short_description: Deploy or remove an OVN chassis
    description:
      - Installs Open vSwitch and ovn-controller, configures them in one transaction, and verifies that the chassis and its tunnels are registered in the
        Southbound.
      - Several of this role's variables default to variables that all roles share, such as C(ovn_sb_remotes).
    author: [The northbound.ovn authors (@northbound)]
    version_added: 1.0.0
    options:
      ovn_controller_state:
        description:
          - V(absent) removes the chassis from the Southbound, stops ovn-controller, and removes what the role created on the host. Packages and provider
            bridges are kept.
          - The role refuses to remove a chassis with connected workloads, unless O(ovn_remove_chassis_ports=true).
        type: str
        choices: [present, absent]
        default: present
      ovn_controller_manage_packages:
        description: Whether the role installs the packages. To turn off package installation for all roles, set C(ovn_manage_packages=false).
        type: bool
        default: true
      ovn_controller_system_id:
        description:
          - Name of the chassis. It must match the common name in the host's certificate, and must not change while the chassis is registered.
          - Defaults to C(ovn_system_id) if set, otherwise to the host's inventory name.
        type: str
      ovn_controller_sb_remotes:
        description:
          - Southbound addresses that the chassis connects to.
          - Defaults to C(ovn_sb_remotes) if set, otherwise to port 6652 on every host in C(ovn_sb_relay). In a site without relays, the default is port 6642 on
            every host in C(ovn_central).
        type: list
        elements: str
      ovn_controller_tls:
        description: Whether the chassis connects to the Southbound with TLS. Defaults to C(ovn_tls) if set, otherwise to V(true).
        type: bool
      ovn_controller_tls_private_key:
        description: Path to the private key. Defaults to C(ovn_tls_private_key) if set, otherwise to V(/etc/ovn/tls/key.pem).
        type: path
      ovn_controller_tls_certificate:
        description: Path to the certificate. Defaults to C(ovn_tls_certificate) if set, otherwise to V(/etc/ovn/tls/cert.pem).
        type: path
      ovn_controller_tls_ca_cert:
        description: Path to the CA certificate. Defaults to C(ovn_tls_ca_cert) if set, otherwise to V(/etc/ovn/tls/ca.pem).
        type: path
      ovn_controller_encap_types:
        description:
          - Tunnel types that the chassis uses. If any chassis uses V(vxlan), tunnel keys are limited to 12 bits, which allows 4095 logical switches and
            routers.
          - The role rejects V(stt) on OVN 25.09 and later, and if the host's datapath does not support STT.
        type: list
        elements: str
        choices: [geneve, vxlan, stt]
        default: [geneve]
      ovn_controller_encap_interface:
        description: Use the address of this interface for tunnels.
        type: str
        default: ""
      ovn_controller_encap_network:
        description: Use the host's addresses in this network (CIDR) for tunnels.
        type: str
        default: ""
      ovn_controller_encap_ips:
        description:
          - Use these addresses for tunnels.
          - Set only one of O(ovn_controller_encap_interface), O(ovn_controller_encap_network) and O(ovn_controller_encap_ips). If you set none of them, the
            tunnels use C(ovn_address) if set, otherwise the address of the default route's interface.
        type: list
        elements: str
        default: []
      ovn_controller_encap_unchecked:
        description: Allow tunnel types that are known to lose packets, and allow changing the tunnel types of a running chassis.
        type: bool
        default: false
      ovn_controller_datapath:
        description: Datapath for the integration bridge. V(system) is the kernel datapath, and V(netdev) is the userspace datapath.
        type: str
        choices: [system, netdev]
        default: system
      ovn_controller_underlay_bridge:
        description:
          - Name of the bridge that holds the tunnel address when you use the userspace datapath. The role creates the bridge, adds
            O(ovn_controller_underlay_interface) to it, and moves the interface's addresses and routes to the bridge.
          - Set an empty string to skip these steps.
        type: str
        default: br-phy
      ovn_controller_underlay_interface:
        description: Interface to add to the underlay bridge. Defaults to O(ovn_controller_encap_interface).
        type: str
      ovn_controller_underlay_addresses:
        description:
          - Underlay addresses, in CIDR notation. Set them if O(ovn_controller_underlay_interface) is a DPDK device, which has no addresses in the kernel.
        type: list
        elements: str
        default: []
      ovn_controller_underlay_routes:
        description: Underlay routes to configure together with O(ovn_controller_underlay_addresses).
        type: list
        elements: dict
        default: []
        options:
          dst:
            description: The destination network, for example V(198.51.100.0/24).
            type: str
            required: true
          gateway:
            description: The next hop.
            type: str
            required: true
      ovn_controller_hardware_offload:
        description:
          - Whether Open vSwitch offloads flows to NICs through TC (C(other_config:hw-offload)). V(true) requires the kernel datapath. You cannot combine it
            with C(ovn_ipsec), unless O(ovn_controller_tc_policy=skip_hw).
          - If the variable is unset, the role turns offload off only if the role had turned it on.
          - Changing this setting restarts Open vSwitch, one running chassis at a time.
        type: bool
      ovn_controller_tc_policy:
        description:
          - Where offloaded flows are installed (C(other_config:tc-policy)). V(none), the Open vSwitch default, uses both the kernel's TC and the NIC.
            V(skip_sw) uses only the NIC. V(skip_hw) uses only the kernel, and is meant for testing.
          - With an empty string, the role removes the policy only if the role had set it.
          - If offload is on, changing the policy restarts Open vSwitch.
        type: str
        choices: ["", none, skip_sw, skip_hw]
        default: ""
      ovn_controller_dpdk_devices:
        description:
          - Bridge interfaces that use DPDK instead of a kernel driver. Each key is an interface name, and each value is a device, such as V(0000:01:00.0).
          - If you list any device, the role installs and starts the DPDK build of C(ovs-vswitchd).
        type: dict
        default: {}
      ovn_controller_dpdk_config:
        description:
          - DPDK settings, given as Open vSwitch C(other_config) keys, such as C(pmd-cpu-mask) and C(dpdk-socket-mem).
          - Changing these settings restarts Open vSwitch, one running chassis at a time. The host forwards no packets during the restart.
        type: dict
        default: {}
      ovn_controller_bridge_mappings:
        description:
          - The physical (provider) networks that the host is connected to. The role creates a bridge for each network. Removing a network from the list does
            not delete its bridge.
          - On the listed bridges, the role removes ports that it added earlier and that are no longer configured.
        type: list
        elements: dict
        default: []
        options:
          network:
            description: Name of the physical network.
            type: str
            required: true
          bridge:
            description: Name of the Open vSwitch bridge that connects to the physical network.
            type: str
            required: true
          interfaces:
            description: Host interfaces to add to the bridge. Addresses on these interfaces become unreachable.
            type: list
            elements: str
            default: []
          bond:
            description:
              - Bond the interfaces in this mode. V(lacp) requires LACP on the physical switches, and falls back to V(active-backup) until the switches respond.
              - V(none) makes each interface a port of its own, which forms a loop if they lead to the same network.
              - Required if the bridge has several interfaces, unless each of them already is a port of the bridge.
            type: str
            choices: [active-backup, lacp, none]
          linux_bridge:
            description: An existing Linux bridge, such as V(vmbr0), to use instead of interfaces. A veth pair connects the two bridges.
            type: str
          host:
            description: Route and masquerade traffic through the host instead of using interfaces. The network then exists only inside this host.
            type: dict
            options:
              addresses:
                description: The host's addresses in the network, in CIDR notation. OVN's routers use these addresses as their next hops.
                type: list
                elements: str
                required: true
              routed:
                description: Prefixes that your provider routes to this host. The host forwards their traffic to and from OVN without NAT.
                type: list
                elements: dict
                options:
                  cidr:
                    description: The prefix, or a single address.
                    type: str
                    required: true
                  via:
                    description: For a routed subnet, the C(uplink.address) in its network definition. Omit this key for floating IPs and load balancers.
                    type: str
              forward:
                description: Port forwards from the host's own addresses into the network.
                type: list
                elements: dict
                options:
                  port:
                    description: The port on the host.
                    type: int
                    required: true
                  to:
                    description:
                      - Destination address, which is a floating IP, a load balancer or a router in the network. Only traffic of the same IP version is
                        forwarded.
                    type: str
                    required: true
                  to_port:
                    description: Destination port. Defaults to the port on the host.
                    type: int
                  protocol:
                    description: The protocol. Defaults to V(tcp).
                    type: str
                    choices: [tcp, udp]
      ovn_controller_gateway:
        description: Whether routers can use this host as a gateway chassis (C(enable-chassis-as-gw)).
        type: bool
        default: false
      ovn_controller_cms_options:
        description: Additional entries in C(ovn-cms-options).
        type: list
        elements: str
        default: []
      ovn_controller_podman:
        description:
          - Whether to install the C(ovn) network driver for Podman, which connects containers to logical switch ports.
          - V(false) does not remove an installed driver, because containers may still use it.
        type: bool
        default: false
      ovn_controller_docker:
        description:
          - Whether to install the C(ovn) network driver for Docker, which connects containers to logical switch ports.
          - V(false) removes an installed driver, and fails if containers still use it.
        type: bool
        default: false
      ovn_controller_cni:
        description:
          - Whether to install a CNI plugin and its C(ovn) network. The plugin connects Kubernetes pods and containerd, CRI-O and Nomad containers to logical
            switch ports.
          - V(false) removes an installed plugin, and fails if containers still use it.
        type: bool
        default: false
      ovn_controller_cni_network:
        description:
          - Whether O(ovn_controller_cni) also installs the C(ovn) network in C(/etc/cni/net.d). V(false) removes the network.
          - Set V(false) on Kubernetes nodes where pods use OVN only for a second interface. Otherwise, all pods use the C(ovn) network whenever the cluster's
            own network is missing.
        type: bool
        default: true
      ovn_controller_libvirt:
        description:
          - Whether to run the C(ovn-libvirt) service. The service connects each libvirt interface to the logical switch port named in its C(profileid), on the
            chassis where the virtual machine runs.
          - Without the service, these virtual machines have no network after their next start.
        type: bool
        default: false
      ovn_controller_jump:
        description:
          - Whether to install the helper program that P(northbound.ovn.workloads#inventory) uses to reach workloads through this chassis. The program runs as
            root.
        type: bool
        default: false
      ovn_controller_external_ids:
        description:
          - Additional ovn-controller settings, under their OVN key names, as in M(northbound.ovn.chassis). V(null) removes a key.
          - With the kernel datapath and OVN 24.09 or later, the role sets C(ct-zone-range) to V(10000-59999) on a chassis that uses no connection tracking
            zones yet. This default does not apply if the key is already set on the chassis or in this variable.
        type: dict
        default: {}
      # Ansible accepts a role parameter only if it is listed here. docs/guides/deploy.md explains the shared variables.
      ovn_address: {type: str, description: "Shared variable. Management address of the host. For database hosts and relays, set it in the inventory."}
      ovn_system_id: {type: str, description: "Shared variable. Chassis name, and the common name in the host's certificate."}
      ovn_tls: {type: bool, description: "Shared variable. Whether database connections use TLS. Defaults to V(true)."}
      ovn_tls_private_key: {type: path, description: "Shared variable. Path to the host's private key. Defaults to V(/etc/ovn/tls/key.pem)."}
      ovn_tls_certificate: {type: path, description: "Shared variable. Path to the host's certificate. Defaults to V(/etc/ovn/tls/cert.pem)."}
      ovn_tls_ca_cert: {type: path, description: "Shared variable. Path to the CA certificate. Defaults to V(/etc/ovn/tls/ca.pem)."}
      ovn_sb_remotes: {type: list, elements: str, description: "Shared variable. Southbound addresses for chassis."}
      ovn_ipsec: {type: bool, description: "Shared variable. Whether the tunnels are encrypted."}
      ovn_manage_packages: {type: bool, description: "Shared variable. Whether to install the packages. Defaults to V(true)."}
      ovn_hold_packages: {type: bool, description: "Shared variable. Whether to put the OVN packages on hold. Defaults to V(true)."}
      ovn_release: {type: str, description: "Shared variable. OVN release in Enterprise Linux package names."}
      ovn_openvswitch_release: {type: str, description: "Shared variable. Open vSwitch release in Enterprise Linux package names."}
      ovn_remove_chassis_ports: {type: bool, description: "Shared variable. Whether to remove a chassis even if workloads lose their network."}
      ovn_accept_warnings: {type: raw, description: "Shared variable. The warnings to accept, as listed in C(docs/reference/warnings.md)."}
