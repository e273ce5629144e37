---
# What the chassis is planned from. The module deployment_info adds what only the host knows.
__ovn_controller_settings: >-
  {{ dict(__ovn_controller_given | zip(query('ansible.builtin.vars', *__ovn_controller_given | map('regex_replace', '^', 'ovn_controller_'))))
     | combine(__ovn_controller_offload_settings, {
         'address': ovn_address | default(''),
         'ansible_host': ansible_host | default(inventory_hostname),
         'ansible_port': ansible_port | default(22),
         'default_ipv4': ansible_facts['default_ipv4'] | default({}),
         'default_ipv6': ansible_facts['default_ipv6'] | default({}),
         'features': __ovn_names_own.features,
         'tls': ovn_controller_tls | bool,
         'gateway': ovn_controller_gateway | bool,
         'ipsec': ovn_ipsec | default(0) | bool,
         'evpn': ovn_bgp_evpn | default({}) is truthy and ovn_bgp_state | default('present') == 'present',
         'bgp': ovn_bgp_as | default(0) is truthy and ovn_controller_gateway | bool and ovn_bgp_state | default('present') == 'present',
         'podman': ovn_controller_podman | bool,
         'encap_types': __ovn_controller_encap_types,
         'encap_checked': not ovn_controller_encap_unchecked,
         'keep_encap_types': __ovn_controller_keep_encap_types,
         'external_ids': __ovn_controller_external_ids}) }}
__ovn_controller_given:
  - state
  - system_id
  - sb_remotes
  - encap_interface
  - encap_network
  - encap_ips
  - datapath
  - underlay_bridge
  - underlay_interface
  - underlay_addresses
  - dpdk_devices
  - dpdk_config
  - bridge_mappings
  - cms_options

__ovn_controller_offload_settings: >-
  {{ {'state': ovn_controller_state,
      'hardware_offload': none if ovn_controller_hardware_offload in [none, ''] else ovn_controller_hardware_offload | bool,
      'tc_policy': ovn_controller_tc_policy,
      'dpdk_config': ovn_controller_dpdk_config} }}

# playbooks/migrate_encap.yml plans new types for a running chassis, which otherwise refuses them.
__ovn_controller_encap_types: "{{ ovn_controller_encap_types }}"
__ovn_controller_keep_encap_types: "{{ not ovn_controller_encap_unchecked }}"

# A Southbound with hundreds of chassis can be busy for longer than ovn-controller waits by default, which then connects again and adds to the load.
__ovn_controller_external_ids: >-
  {{ ({'ovn-remote-probe-interval': 60000} if groups['ovn_chassis'] | default([]) | length >= 250 else {}) | combine(ovn_controller_external_ids) }}

# The plan, once preflight.yml has compared the host with it.
__ovn_controller_plan: "{{ __ovn_controller_found.plan }}"
# A host that does not differ needs none of the steps. If the playbook has compared the chassis, it has left those hosts out.
__ovn_controller_differs: "{{ __ovn_controller_checked | default(false) or 'chassis' in __ovn_controller_found.differences }}"

# What a chassis must have.
__ovn_controller_packages: >-
  {{ __ovn_names_own.chassis_packages + __ovn_names_own.module_packages
     + (__ovn_names_own.filter_packages if 'filter' in __ovn_controller_platforms or __ovn_controller_offload_settings.hardware_offload is not none
        else [])
     + (['nftables'] if ovn_controller_bridge_mappings | map(attribute='host', default='') | select | length > 0 else [])
     + (__ovn_names_own.dpdk_packages if ovn_controller_dpdk_devices or ovn_controller_dpdk_config else []) }}
__ovn_controller_units: >-
  {{ [__ovn_names_own.switch_unit] + __ovn_names_own.chassis_units + (['ovn-underlay'] if __ovn_controller_underlay else [])
     + (['ovn-uplinks'] if __ovn_controller_paired else [])
     + (['ovn-docker.socket'] if 'docker' in __ovn_controller_platforms else [])
     + (['ovn-libvirt'] if 'libvirt' in __ovn_controller_platforms else [])
     + (['ovn-ingress-filter'] if 'filter' in __ovn_controller_platforms else []) }}
__ovn_controller_checksums: >-
  {{ dict(__ovn_controller_contents | zip(__ovn_controller_contents.values() | map('hash', 'sha256')))
     | combine(__ovn_names_hold_checksums if __ovn_controller_manages_packages else {},
               dict(__ovn_controller_unwanted | map(attribute='key') | product(['']))) }}
__ovn_controller_contents: >-
  {{ __ovn_controller_files | combine(__ovn_controller_underlay_files if __ovn_controller_underlay else {},
                                      __ovn_controller_uplink_files if __ovn_controller_paired else {}, __ovn_controller_driver_files) }}
__ovn_controller_manages_packages: "{{ ovn_controller_manage_packages and ovn_manage_packages | default(true) | bool }}"

# Whether check mode runs on a host without the packages or a running Open vSwitch, where nothing else can be predicted.
__ovn_controller_fresh: "{{ __ovn_controller_bare or (ansible_check_mode and __ovn_controller_switch.status.ActiveState | default('active') != 'active') }}"
__ovn_controller_bare: "{{ ansible_check_mode and __ovn_packages_installed | default({}) is changed }}"

# The TLS options on the command line of ovn-controller, as ovn-ctl writes them.
__ovn_controller_options: >-
  {{ ['--private-key=' ~ ovn_controller_tls_private_key, '--certificate=' ~ ovn_controller_tls_certificate,
      '--ca-cert=' ~ ovn_controller_tls_ca_cert] if ovn_controller_tls | bool else [] }}

# For verify.yml: the hostname that the host reports.
__ovn_controller_hostname: "{{ __ovn_controller_info.chassis.external_ids.hostname }}"

# With the userspace datapath, a bridge carries the tunnel addresses.
__ovn_controller_underlay: "{{ ovn_controller_datapath == 'netdev' and ovn_controller_underlay_bridge | length > 0 }}"
__ovn_controller_interfaces: >-
  {{ ([ovn_controller_underlay_interface] if __ovn_controller_underlay else [])
     + ovn_controller_bridge_mappings | map(attribute='interfaces', default=[]) | flatten }}

__ovn_controller_drop_in: /etc/systemd/system/ovn-controller.service.d
__ovn_controller_underlay_program: /usr/local/lib/ovn-underlay.py
__ovn_controller_underlay_state: /var/lib/ovn-underlay
__ovn_controller_underlay_unit: /etc/systemd/system/ovn-underlay.service

# The drivers of container platforms import files beside them, and start faster with -ES. A platform can need its driver under another name, which is a link.
# The ingress filter of the userspace datapath imports some of these files, and is installed like a driver.
__ovn_controller_driver_directory: /usr/local/libexec/ovn
__ovn_controller_platforms: >-
  {{ {'podman': ovn_controller_podman | bool, 'docker': ovn_controller_docker | bool, 'cni': ovn_controller_cni | bool,
      'cni_network': ovn_controller_cni | bool and ovn_controller_cni_network | bool,
      'libvirt': ovn_controller_libvirt | bool, 'jump': ovn_controller_jump | bool, 'filter': ovn_controller_datapath == 'netdev'}
     | dict2items | selectattr('value', 'true') | map(attribute='key') }}
__ovn_controller_driver_files: >-
  {{ {} | combine(*(__ovn_controller_platforms | map('extract', __ovn_controller_drivers, 'files'))) if __ovn_controller_platforms else {} }}
__ovn_controller_driver_links: >-
  {{ {} | combine(*(__ovn_controller_platforms | map('extract', __ovn_controller_drivers, 'links'))) if __ovn_controller_platforms else {} }}
# A Podman driver remains when its variable is false, so an imported file that changes its functions needs another name.
__ovn_controller_filter_imports: &base
  /usr/local/libexec/ovn/port_settings.py: "{{ lookup('ansible.builtin.file', 'port_settings.py', rstrip=false) }}"
  /usr/local/libexec/ovn/databases.py: "{{ lookup('ansible.builtin.file', 'databases.py', rstrip=false) }}"
  /usr/local/libexec/ovn/links.py: "{{ lookup('ansible.builtin.file', 'links.py', rstrip=false) }}"
  /usr/local/libexec/ovn/devices.py: "{{ lookup('ansible.builtin.file', 'devices.py', rstrip=false) }}"
__ovn_controller_driver_imports: &shared
  <<: *base
  /usr/local/libexec/ovn/chassis.py: "{{ lookup('ansible.builtin.file', 'chassis.py', rstrip=false) }}"
  /usr/local/libexec/ovn/attachments.py: "{{ lookup('ansible.builtin.file', 'attachments.py', rstrip=false) }}"
__ovn_controller_drivers:
  podman:
    files:
      <<: *shared
      /usr/local/libexec/ovn/podman_driver.py: "#!/usr/bin/python3 -ES\n{{ lookup('ansible.builtin.file', 'podman_driver.py', rstrip=false) }}"
    links: {/usr/local/libexec/netavark/ovn: /usr/local/libexec/ovn/podman_driver.py}
  docker:
    files:
      <<: *shared
      /usr/local/libexec/ovn/docker_driver.py: "{{ lookup('ansible.builtin.file', 'docker_driver.py', rstrip=false) }}"
      /etc/systemd/system/ovn-docker.service: |
        # Written by the Ansible role northbound.ovn.ovn_controller.
        [Unit]
        Description=Network driver ovn of Docker
        Requires=ovn-docker.socket
        Wants=ovn-controller.service
        After=ovn-docker.socket ovn-controller.service
        StartLimitIntervalSec=0

        [Service]
        ExecStart=/usr/bin/python3 /usr/local/libexec/ovn/docker_driver.py
      /etc/systemd/system/ovn-docker.socket: |
        # Written by the Ansible role northbound.ovn.ovn_controller.
        [Unit]
        Description=Socket of the network driver ovn of Docker

        [Socket]
        ListenStream=/run/docker/plugins/ovn.sock
        SocketMode=0600
        DirectoryMode=0700
        RemoveOnStop=yes

        [Install]
        WantedBy=sockets.target
    links: {}
  cni:
    files:
      <<: *shared
      /usr/local/libexec/ovn/cni.py: "{{ lookup('ansible.builtin.file', 'cni.py', rstrip=false) }}"
      /usr/local/libexec/ovn/cni_plugin.py: "#!/usr/bin/python3 -ES\n{{ lookup('ansible.builtin.file', 'cni_plugin.py', rstrip=false) }}"
      # Multus searches plugins inside its container, where a link would lead nowhere.
      /opt/cni/bin/northbound-ovn: |
        #!/bin/sh
        # Written by the Ansible role northbound.ovn.ovn_controller.
        exec /usr/local/libexec/ovn/cni_plugin.py "$@"
    links: {}
  cni_network:
    files:
      # The first line is empty, because ansible-core 2.18 and earlier turn a text that begins with { into a dictionary.
      /etc/cni/net.d/80-northbound-ovn.conflist: |

        {
          "cniVersion": "1.0.0",
          "cniVersions": ["0.4.0", "1.0.0", "1.1.0"],
          "name": "ovn",
          "plugins": [{"type": "northbound-ovn", "capabilities": {"io.kubernetes.cri.pod-annotations": true}}]
        }
    links: {}
  libvirt:
    files:
      /usr/local/libexec/ovn/libvirt_ports.py: "{{ lookup('ansible.builtin.file', 'libvirt_ports.py', rstrip=false) }}"
      /etc/systemd/system/ovn-libvirt.service: |
        # Written by the Ansible role northbound.ovn.ovn_controller. The service starts and stops with ovn-controller.
        [Unit]
        Description=Logical switch ports of libvirt machines
        PartOf=ovn-controller.service
        StartLimitIntervalSec=0

        [Service]
        ExecStart=/usr/bin/python3 /usr/local/libexec/ovn/libvirt_ports.py
        Restart=always
        RestartSec=5
    links: {}
  jump:
    files:
      <<: *shared
      /usr/local/libexec/ovn/workload.py: "{{ lookup('ansible.builtin.file', 'workload.py', rstrip=false) }}"
      /usr/local/libexec/ovn/jump.py: "#!/usr/bin/python3\n{{ lookup('ansible.builtin.file', 'jump.py', rstrip=false) }}"
    links: {}
  filter:
    files:
      <<: *base
      /usr/local/libexec/ovn/ingress_filter.py: "{{ lookup('ansible.builtin.file', 'ingress_filter.py', rstrip=false) }}"
      /etc/systemd/system/ovn-ingress-filter.service: |
        # Written by the Ansible role northbound.ovn.ovn_controller.
        [Unit]
        Description=Ingress filter that keeps the packets of workloads from the host
        After=ovsdb-server.service
        StartLimitIntervalSec=0

        [Service]
        ExecStartPre=/usr/bin/python3 /usr/local/libexec/ovn/ingress_filter.py apply
        ExecStart=/usr/bin/python3 /usr/local/libexec/ovn/ingress_filter.py watch
        ExecStop=-/usr/bin/python3 /usr/local/libexec/ovn/ingress_filter.py clean
        Restart=always
        RestartSec=5

        [Install]
        WantedBy=multi-user.target
    links: {}

# The files that are removed when the variable of their platform is false again.
__ovn_controller_removable:
  /usr/local/libexec/ovn/docker_driver.py: docker
  /etc/systemd/system/ovn-docker.service: docker
  /etc/systemd/system/ovn-docker.socket: docker
  /usr/local/libexec/ovn/cni_plugin.py: cni
  /usr/local/libexec/ovn/cni.py: cni
  /opt/cni/bin/northbound-ovn: cni
  /etc/cni/net.d/80-northbound-ovn.conflist: cni_network
  /usr/local/libexec/ovn/libvirt_ports.py: libvirt
  /etc/systemd/system/ovn-libvirt.service: libvirt
  /usr/local/libexec/ovn/jump.py: jump
  /usr/local/libexec/ovn/ingress_filter.py: filter
  /etc/systemd/system/ovn-ingress-filter.service: filter
__ovn_controller_unwanted: "{{ __ovn_controller_removable | dict2items | rejectattr('value', 'in', __ovn_controller_platforms) }}"
# The key of the interfaces of their containers in Open vSwitch.
__ovn_controller_driver_keys: {docker: docker_endpoint, cni: cni_network}
# The unwanted files that the host has.
__ovn_controller_removed: >-
  {{ __ovn_controller_unwanted | selectattr('key', 'in', __ovn_controller_found.differing_files | default([])) }}

# The files of the role. They are no templates in files of their own, because a lookup of those copies all variables, for each chassis.
__ovn_controller_files: >-
  {{ {'/etc/openvswitch/system-id.conf': __ovn_controller_name_text, __ovn_names_own.chassis_options_file: __ovn_controller_options_text,
      __ovn_controller_drop_in ~ '/northbound.conf': __ovn_controller_drop_in_text} }}
__ovn_controller_name_text: |
  {{ ovn_controller_system_id }}
__ovn_controller_options_text: |
  # Written by the Ansible role northbound.ovn.ovn_controller.
  {{ __ovn_names_own.chassis_options_variable }}="{{ __ovn_controller_tls_words | join(' ') }}"
__ovn_controller_tls_words: >-
  {{ ['--ovn-controller-ssl-key=' ~ ovn_controller_tls_private_key, '--ovn-controller-ssl-cert=' ~ ovn_controller_tls_certificate,
      '--ovn-controller-ssl-ca-cert=' ~ ovn_controller_tls_ca_cert] if ovn_controller_tls | bool else [] }}
__ovn_controller_drop_in_text: |
  # Written by the Ansible role northbound.ovn.ovn_controller.
  [Unit]
  # After five failures in ten seconds, systemd would give up.
  StartLimitIntervalSec=0
  Before=libvirtd.service virtqemud.service
  {% if __ovn_controller_underlay %}
  Wants=ovn-underlay.service
  After=ovn-underlay.service
  {% endif %}
  {% if ovn_controller_libvirt | bool %}
  Wants=ovn-libvirt.service
  {% endif %}

  [Service]
  Restart=on-failure
  RestartSec=1
  # A power failure leaves libvirt's interfaces behind. Each change of such a row would unbind the port of the machine's new interface.
  ExecStartPre=-sh -fc 'for name in $$(ovs-vsctl --timeout=10 --bare --columns=name find Interface ofport=-1); do \
    if ovs-vsctl --if-exists get Port "$$name" other_config:transient | grep -q true; then ovs-vsctl --no-wait del-port "$$name"; fi; done'
  {% for name in __ovn_controller_interfaces %}
  {% if loop.first %}
  # Open vSwitch does not set the interfaces of its bridges up.
  {% endif %}
  ExecStartPre=-ip link set dev {{ name }} up
  {% endfor %}
  # The packaged command removes the chassis from the Southbound and its flows from the bridge, so a restart would interrupt
  # the traffic. To remove the chassis: ovn-appctl -t ovn-controller exit
  ExecStop=
  ExecStop=/usr/share/ovn/scripts/ovn-ctl --restart stop_controller --no-monitor

__ovn_controller_proxmox_drop_in: /etc/systemd/system/pvenetcommit.service.d/northbound-ovn.conf
__ovn_controller_proxmox_text: |
  # Written by the Ansible role northbound.ovn.ovn_controller.
  [Service]
  # Proxmox VE deletes the database of Open vSwitch at each boot, which has the settings and bridges of the chassis.
  ExecStartPre=

# The service ovn-uplinks keeps the veth pairs of uplinks into a Linux bridge and through the host, and their rules.
__ovn_controller_paired: >-
  {{ (ovn_controller_bridge_mappings | map(attribute='host', default='') | select | list
      + ovn_controller_bridge_mappings | map(attribute='linux_bridge', default='') | select | list) | length > 0 }}
__ovn_controller_uplink_directory: /usr/local/lib/ovn-uplinks
__ovn_controller_uplink_files:
  /usr/local/lib/ovn-uplinks/uplink_steps.py: "{{ lookup('ansible.builtin.file', 'uplink_steps.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_links.py: "{{ lookup('ansible.builtin.file', 'uplink_links.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_forwarding.py: "{{ lookup('ansible.builtin.file', 'uplink_forwarding.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_conntrack.py: "{{ lookup('ansible.builtin.file', 'uplink_conntrack.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_rules.py: "{{ lookup('ansible.builtin.file', 'uplink_rules.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_chains.py: "{{ lookup('ansible.builtin.file', 'uplink_chains.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_firewalls.py: "{{ lookup('ansible.builtin.file', 'uplink_firewalls.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplink_firewalld.py: "{{ lookup('ansible.builtin.file', 'uplink_firewalld.py', rstrip=false) }}"
  /usr/local/lib/ovn-uplinks/uplinks.py: "{{ lookup('ansible.builtin.file', 'uplinks.py', rstrip=false) }}"
  /etc/systemd/system/ovn-uplinks.service: |
    # Written by the Ansible role northbound.ovn.ovn_controller.
    [Unit]
    Description=Uplinks of OVN into a Linux bridge and through the host
    After=network.target
    Before=ovn-controller.service
    StartLimitIntervalSec=0

    [Service]
    ExecStartPre=/usr/bin/python3 -B /usr/local/lib/ovn-uplinks/uplinks.py apply
    ExecStart=/usr/bin/python3 -B /usr/local/lib/ovn-uplinks/uplinks.py watch
    Restart=always
    RestartSec=5

    [Install]
    WantedBy=multi-user.target

__ovn_controller_underlay_files: >-
  {{ {__ovn_controller_underlay_program: lookup('ansible.builtin.file', 'ovn-underlay.py', rstrip=false),
      __ovn_controller_underlay_unit: __ovn_controller_underlay_text}
     | combine({__ovn_controller_underlay_state ~ '/' ~ ovn_controller_underlay_bridge ~ '.json': __ovn_controller_underlay_given}
               if ovn_controller_underlay_addresses else {}) }}
# The first line is empty, because ansible-core 2.18 and earlier turn a text that begins with { into a dictionary.
__ovn_controller_underlay_given: |

  {{ {'addresses': ovn_controller_underlay_addresses, 'routes': ovn_controller_underlay_routes} | to_nice_json }}
__ovn_controller_underlay_text: |
  # Written by the Ansible role northbound.ovn.ovn_controller.
  [Unit]
  Description=Addresses of the underlay on the bridge {{ ovn_controller_underlay_bridge }}
  Wants=network-online.target
  After=network-online.target ovs-vswitchd.service
  Requires=ovs-vswitchd.service
  PartOf=ovs-vswitchd.service
  Before=ovn-controller.service

  [Service]
  Type=oneshot
  RemainAfterExit=yes
  ExecStart=/usr/bin/python3 {{ __ovn_controller_underlay_program }} up {{ ovn_controller_underlay_bridge }} {{ ovn_controller_underlay_interface }}
  ExecReload=/usr/bin/python3 {{ __ovn_controller_underlay_program }} up {{ ovn_controller_underlay_bridge }} {{ ovn_controller_underlay_interface }}
  ExecStop=/usr/bin/python3 {{ __ovn_controller_underlay_program }} down {{ ovn_controller_underlay_bridge }} {{ ovn_controller_underlay_interface }}

  [Install]
  WantedBy=multi-user.target ovs-vswitchd.service
