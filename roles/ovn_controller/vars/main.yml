---
# All that the role puts on a host. docs/development/change-a-role.md describes the keys.
__ovn_controller_list:
  role: ovn_controller
  parts:
    - name: switch
      removal: never # other programs may use Open vSwitch
      packages: "{{ __ovn_names_own.chassis_packages + __ovn_names_own.module_packages }}"
      daemons:
        - name: "{{ __ovn_names_own.switch_unit }}"

    - name: system_id
      removal: never
      files:
        # On Enterprise Linux, each start of ovsdb-server gives all of /etc/openvswitch to the daemons' user.
        - {path: /etc/openvswitch/system-id.conf, content: "{{ ovn_controller_system_id }}\n", other_owner: "{{ __ovn_names_own.user }}"}

    - name: dpdk
      wanted: "{{ ovn_controller_dpdk_devices is truthy or ovn_controller_dpdk_config is truthy }}"
      packages: "{{ __ovn_names_own.dpdk_packages }}"

    - name: offload
      wanted: "{{ __ovn_controller_offload_settings.hardware_offload is not none }}"
      packages: "{{ __ovn_names_own.filter_packages }}"

    # The scripts of the other parts import this package.
    - name: programs
      files:
        - {path: /usr/local/libexec/ovn, directory: true}
        - {path: /usr/local/libexec/ovn/ovn_chassis, src: ovn_chassis}

    # Keeps the veth pairs of uplinks into a Linux bridge and through the host, and their rules. A restart interrupts no traffic.
    - name: uplinks
      wanted: "{{ __ovn_controller_uplinks.service }}"
      packages: "{{ __ovn_controller_uplinks.packages }}"
      needs: [programs]
      files:
        - {path: /usr/local/lib/ovn-uplinks, directory: true}
        - {path: /usr/local/lib/ovn-uplinks/uplinks.py, template: programs/uplinks.py.j2}
        - {path: /usr/local/lib/ovn-uplinks/uplinks.json} # tasks/uplinks.yml writes it, from what the host has planned
        - {path: /etc/systemd/system/ovn-uplinks.service, template: ovn-uplinks.service.j2}
      leftovers: [/usr/local/lib/ovn-uplinks, /run/ovn-uplinks]
      services:
        - name: ovn-uplinks

    # An interface that only DPDK knows has no addresses that the service ovn-underlay could find.
    - name: underlay_addresses
      wanted: "{{ __ovn_controller_underlay and ovn_controller_underlay_addresses is truthy }}"
      removal: with_role
      files:
        - {path: "/var/lib/ovn-underlay/{{ ovn_controller_underlay_bridge }}.json", template: underlay-addresses.json.j2}

    # Moves the tunnel addresses to the underlay bridge whenever Open vSwitch starts. A restart would take them from the bridge for a moment.
    - name: underlay
      wanted: "{{ __ovn_controller_underlay }}"
      removal: with_role
      needs: [programs, underlay_addresses]
      files:
        - {path: /usr/local/lib/ovn-underlay.py, template: programs/ovn-underlay.py.j2}
        - {path: /etc/systemd/system/ovn-underlay.service, template: ovn-underlay.service.j2}
      leftovers: [/var/lib/ovn-underlay]
      services:
        - {name: ovn-underlay, on_change: reload}

    - name: controller
      files:
        - {path: "{{ __ovn_names_own.chassis_options_file }}", template: ovn-ctl-options.j2}
        # It only tells systemd how to start and stop the daemon, so a new uplink or driver restarts nothing.
        - {path: /etc/systemd/system/ovn-controller.service.d/northbound.conf, template: ovn-controller.conf.j2, restart: false}
      daemons:
        - name: ovn-controller

    # A distribution can have a unit without a process, which starts ovn-controller with the host.
    - name: boot
      daemons:
        - name: "{{ __ovn_names_own.chassis_units | reject('eq', 'ovn-controller') }}"

    - name: flow_restore_wait
      files:
        - {path: /etc/systemd/system/ovs-vswitchd.service.d/northbound.conf, template: ovs-vswitchd.conf.j2}

    - name: proxmox
      wanted: false
      also_if_exists:
        - /etc/systemd/system/pvenetcommit.service
        - /usr/lib/systemd/system/pvenetcommit.service
        - /lib/systemd/system/pvenetcommit.service
      files:
        - {path: /etc/systemd/system/pvenetcommit.service.d/northbound-ovn.conf, template: pvenetcommit.conf.j2}

    - name: ingress_filter
      wanted: "{{ ovn_controller_datapath == 'netdev' }}"
      packages: "{{ __ovn_names_own.filter_packages }}"
      needs: [programs]
      files:
        - {path: /usr/local/libexec/ovn/ingress_filter.py, template: programs/ingress_filter.py.j2}
        - {path: /etc/systemd/system/ovn-ingress-filter.service, template: ovn-ingress-filter.service.j2}
      services:
        - name: ovn-ingress-filter

    - name: podman
      wanted: "{{ ovn_controller_podman }}"
      also_if_exists: [/usr/local/libexec/netavark/ovn] # containers may still use the driver
      files:
        - {path: /usr/local/libexec/ovn/podman_driver.py, template: programs/podman_driver.py.j2, mode: "0755"}
        - {path: /usr/local/libexec/netavark/ovn, link: /usr/local/libexec/ovn/podman_driver.py}

    - name: docker
      wanted: "{{ ovn_controller_docker }}"
      needs: [programs]
      files:
        - {path: /usr/local/libexec/ovn/docker_driver.py, template: programs/docker_driver.py.j2}
        - {path: /etc/systemd/system/ovn-docker.service, template: ovn-docker.service.j2}
        - {path: /etc/systemd/system/ovn-docker.socket, template: ovn-docker.socket.j2}
      services:
        - name: ovn-docker.socket

    - name: cni
      wanted: "{{ ovn_controller_cni }}"
      files:
        - {path: /usr/local/libexec/ovn/cni_plugin.py, template: programs/cni_plugin.py.j2, mode: "0755"}
        # Multus searches plugins inside its container, where a link would lead nowhere.
        - {path: /opt/cni/bin/northbound-ovn, template: northbound-ovn.sh.j2, mode: "0755"}

    - name: cni_network
      wanted: "{{ ovn_controller_cni | bool and ovn_controller_cni_network | bool }}"
      files:
        - {path: /etc/cni/net.d/80-northbound-ovn.conflist, template: northbound-ovn.conflist.j2}

    - name: libvirt
      wanted: "{{ ovn_controller_libvirt }}"
      needs: [programs]
      files:
        - {path: /usr/local/libexec/ovn/libvirt_ports.py, template: programs/libvirt_ports.py.j2}
        - {path: /etc/systemd/system/ovn-libvirt.service, template: ovn-libvirt.service.j2}
      services:
        - {name: ovn-libvirt, enabled: null, may_retry: true} # it starts with ovn-controller

    - name: jump
      wanted: "{{ ovn_controller_jump }}"
      files:
        - {path: /usr/local/libexec/ovn/jump.py, template: programs/jump.py.j2, mode: "0755"}

# What the chassis is planned from. The module internal_deployment_info adds what only the host knows.
__ovn_controller_settings:
  state: "{{ ovn_controller_state }}"
  release_ports: "{{ ovn_remove_chassis_ports | default(false) | bool }}"
  system_id: "{{ ovn_controller_system_id }}"
  certified_name: >-
    {{ ovn_pki_common_name | default(ovn_system_id | default(inventory_hostname))
       if ovn_controller_tls | bool and ovn_databases_rbac | default(true) | bool and ovn_pki_mode | default('') != 'provided' else '' }}
  sb_remotes: "{{ ovn_controller_sb_remotes }}"
  tls: "{{ ovn_controller_tls | bool }}"
  address: "{{ ovn_address | default('') }}"
  ansible_host: "{{ ansible_host | default(inventory_hostname) }}"
  ansible_port: "{{ ansible_port | default(22) }}"
  default_ipv4: "{{ ansible_facts['default_ipv4'] | default({}) }}"
  default_ipv6: "{{ ansible_facts['default_ipv6'] | default({}) }}"
  features: "{{ __ovn_names_own.features }}"
  encap_types: "{{ __ovn_controller_encap_types }}"
  encap_interface: "{{ ovn_controller_encap_interface }}"
  encap_network: "{{ ovn_controller_encap_network }}"
  encap_ips: "{{ ovn_controller_encap_ips }}"
  encap_checked: "{{ not ovn_controller_encap_unchecked | bool }}"
  keep_encap_types: "{{ __ovn_controller_keep_encap_types }}"
  datapath: "{{ ovn_controller_datapath }}"
  underlay_bridge: "{{ ovn_controller_underlay_bridge }}"
  underlay_interface: "{{ ovn_controller_underlay_interface }}"
  underlay_addresses: "{{ ovn_controller_underlay_addresses }}"
  dpdk_devices: "{{ ovn_controller_dpdk_devices }}"
  bridge_mappings: "{{ ovn_controller_bridge_mappings }}"
  gateway: "{{ ovn_controller_gateway | bool }}"
  cms_options: "{{ ovn_controller_cms_options }}"
  external_ids: "{{ __ovn_controller_external_ids }}"
  podman: "{{ ovn_controller_podman | bool }}"
  ipsec: "{{ ovn_ipsec | default(0) | bool }}"
  evpn: "{{ ovn_bgp_evpn | default({}) is truthy and ovn_bgp_state | default('present') == 'present' }}"
  bgp: "{{ ovn_bgp_as | default(0) is truthy and ovn_controller_gateway | bool and ovn_bgp_state | default('present') == 'present' }}"

# One expression, because ansible-core 2.18 and earlier turn a single null into a text.
__ovn_controller_offload_settings: >-
  {{ {'state': ovn_controller_state,
      'hardware_offload': none if ovn_controller_hardware_offload in [none, ''] else ovn_controller_hardware_offload | bool,
      'tc_policy': ovn_controller_tc_policy,
      'dpdk_config': ovn_controller_dpdk_config} }}

# playbooks/migrate_encap.yml plans new types for a running chassis, which otherwise refuses them.
__ovn_controller_encap_types: "{{ ovn_controller_encap_types }}"
__ovn_controller_keep_encap_types: "{{ not ovn_controller_encap_unchecked | bool }}"

# A Southbound with hundreds of chassis can be busy for longer than ovn-controller waits by default, which then connects again and adds to the load.
__ovn_controller_external_ids: >-
  {{ ({'ovn-remote-probe-interval': 60000} if groups['ovn_chassis'] | default([]) | length >= 250 else {}) | combine(ovn_controller_external_ids) }}

__ovn_controller_manages_packages: "{{ ovn_controller_manage_packages | bool and __ovn_names_manage_packages }}"
__ovn_controller_uplinks: "{{ ovn_controller_bridge_mappings | northbound.ovn.internal_plan('uplink_needs') }}"

# With the userspace datapath, a bridge carries the tunnel addresses.
__ovn_controller_underlay: "{{ ovn_controller_datapath == 'netdev' and ovn_controller_underlay_bridge | length > 0 }}"
__ovn_controller_interfaces: "{{ ([ovn_controller_underlay_interface] if __ovn_controller_underlay else []) + __ovn_controller_uplinks.interfaces }}"

# The TLS options on the command line of ovn-controller, as ovn-ctl writes them.
__ovn_controller_tls_options:
  - --private-key={{ ovn_controller_tls_private_key }}
  - --certificate={{ ovn_controller_tls_certificate }}
  - --ca-cert={{ ovn_controller_tls_ca_cert }}

# The drivers that cannot go while containers use them, by the name of their part, with the key that their interfaces have in Open vSwitch.
__ovn_controller_driver_keys: {docker: docker_endpoint, cni: cni_network}

# From the results of tasks.
__ovn_controller_plan: "{{ __ovn_controller_found.plan }}"
__ovn_controller_removed_drivers: "{{ __ovn_controller_found.unwanted_parts | select('in', __ovn_controller_driver_keys) }}"
__ovn_controller_other_tls_options: >-
  {{ __ovn_controller_running.others['ovn-controller'] | default([]) | select('match', '--(private-key|certificate|ca-cert)=') }}
__ovn_controller_hostname: "{{ __ovn_controller_info.chassis.external_ids.hostname }}"

# Whether check mode runs on a host without the packages or a running Open vSwitch, whose configuration cannot be predicted.
__ovn_controller_fresh: "{{ ansible_check_mode and (__ovn_packages_installed | default({}) is changed or __ovn_controller_starts_switch) }}"
__ovn_controller_starts_switch: "{{ 'start' in (__ovn_controller_switch.services | default({})).values() | flatten }}"
