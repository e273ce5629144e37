---
# meta/argument_specs.yml describes every variable.
ovn_controller_state: present
ovn_controller_manage_packages: true

# The name of the chassis, and the Southbound database that it connects to
ovn_controller_system_id: "{{ ovn_system_id | default(inventory_hostname) }}"
ovn_controller_sb_remotes: >-
  {{ ovn_sb_remotes | default(
       groups['ovn_sb_relay'] | default([]) | northbound.ovn.internal_host_addresses(hostvars)
       | northbound.ovn.internal_remotes(6652, tls=ovn_controller_tls | bool)
       | default(groups['ovn_central'] | default([]) | northbound.ovn.internal_host_addresses(hostvars, serving=true)
                 | northbound.ovn.internal_remotes(6642, tls=ovn_controller_tls | bool), true)) }}
ovn_controller_tls: "{{ ovn_tls | default(true) | bool }}"
ovn_controller_tls_private_key: "{{ ovn_tls_private_key | default('/etc/ovn/tls/key.pem') }}"
ovn_controller_tls_certificate: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') }}"
ovn_controller_tls_ca_cert: "{{ ovn_tls_ca_cert | default('/etc/ovn/tls/ca.pem') }}"

# Tunnels
ovn_controller_encap_types: [geneve]
ovn_controller_encap_interface: ""
ovn_controller_encap_network: ""
ovn_controller_encap_ips: []
ovn_controller_encap_unchecked: false

# Datapath
ovn_controller_datapath: system
ovn_controller_underlay_bridge: br-phy
ovn_controller_underlay_interface: "{{ ovn_controller_encap_interface }}"
ovn_controller_underlay_addresses: []
ovn_controller_underlay_routes: []

# Hardware offload, for the kernel datapath. Unset, they leave settings alone that the role has not made.
ovn_controller_hardware_offload: null
ovn_controller_tc_policy: ""

# DPDK, for the userspace datapath
ovn_controller_dpdk_devices: {}
ovn_controller_dpdk_config: {}

# Physical networks and gateways
ovn_controller_bridge_mappings: []
ovn_controller_gateway: false
ovn_controller_cms_options: []

# Workloads that connect themselves
ovn_controller_podman: false
ovn_controller_docker: false
ovn_controller_cni: false
ovn_controller_cni_network: true
ovn_controller_libvirt: false

# Whether Ansible may connect to workloads through this chassis
ovn_controller_jump: false

# Further keys of ovn-controller, by their own names
ovn_controller_external_ids: {}
