---
# Debian 13 (OVN 25.03): a central host, and a chassis with all drivers and an uplink through the host.
all:
  vars:
    lab_prefix: ovn-lists
    lab_suite: trixie
    lab_net: "10.219"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1:
      ansible_host: "{{ lab_prefix }}-h1"
      ovn_controller_podman: true
      ovn_controller_docker: true
      ovn_controller_cni: true
      ovn_controller_libvirt: true
      ovn_controller_jump: true
      ovn_controller_bridge_mappings:
        - {network: public, bridge: br-ex, host: {addresses: [10.219.9.1/24]}}
