---
# Debian 13 (OVN 25.03). The gateways h1 and h2 have the kernel datapath, and a Linux bridge and a firewall as Proxmox VE has them. h3 is the third chassis
# that a failover needs. r1 is the provider's router, with the outside hosts behind it. They reach nothing else.
all:
  vars:
    lab_prefix: ovn-kernel-network
    lab_suite: trixie
    lab_net: "10.231"
    lab_offline: true

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h3:
      ansible_host: "{{ lab_prefix }}-h3"
      lab_clients: [batch-1]
      ovn_controller_bridge_mappings: []
  children:
    virtual:
      hosts:
        h1:
          ansible_host: "{{ lab_prefix }}-h1"
          lab_clients: [web-1, db-1, admin-1, desk-1, store-1]
          ovn_controller_gateway: true
          ovn_controller_bridge_mappings:
            - {network: public, bridge: br-ex, linux_bridge: vmbr0}
            - network: routed
              bridge: br-host
              host:
                addresses: [192.168.250.1/24]
                forward:
                  - {port: 8080, to: 192.168.250.20, to_port: 80}
                  - {port: 8080, to: 192.168.250.20, to_port: 80, protocol: udp}
        h2:
          ansible_host: "{{ lab_prefix }}-h2"
          lab_clients: [web-2, desk-2, store-2]
          lab_containers: [web-2, store-2]
          ovn_controller_gateway: true
          ovn_controller_podman: true
          ovn_controller_bridge_mappings:
            - {network: public, bridge: br-ex, linux_bridge: vmbr0}

lab:
  hosts:
    r1: {ansible_host: "{{ lab_prefix }}-r1", lab_clients: [internet, remote]}
  vars:
    lab_files: /usr/local/lib/lab
    lab_containers: [] # those of `lab_clients`, the network namespaces of a host, that Podman runs
    lab_vlan: 100
    # The outside hosts. `reachability` means the first one by `internet`. The route to the second one has a small MTU.
    lab_internet: [203.0.113.254, "2001:db8:ffff:ffff::fffe"]
    lab_remote: [198.51.100.254, "2001:db8:eeee::fffe"]
    lab_remote_mtu: 1300
    lab_guest: "{{ lab_net }}.0.1{{ lab_ids[inventory_hostname] }}" # of the host's own firewall, without OVN
    lab_bulk: 2000000 # bytes of a long TCP stream
