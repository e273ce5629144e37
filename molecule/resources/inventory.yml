---
# The groups of a deployment, and what a scenario may set differently in its own inventory. That one names the hosts in full (ansible_host), because
# inventory_hostname is the wrong host in a delegated task.
all:
  vars:
    lab_prefix: ovn-lab # of the names of containers and networks
    lab_suite: trixie # of Debian: bookworm, trixie, sid
    lab_net: "10.191" # the first half of the addresses: another one in each scenario, so that two can exist at once
    lab_family: ipv4 # or ipv6: the only family that the hosts have

    lab_image: localhost/northbound-ovn-host:{{ lab_suite }}

    # The last part of a host's addresses.
    lab_ids: {c1: 11, c2: 12, c3: 13, c4: 14, c5: 15, h1: 21, h2: 22, h3: 23, h4: 24, r1: 31, t1: 41, t2: 42}

    # Two networks: mgmt (interface mgmt0) for operators and databases, phy (interface phy0) for tunnels.
    lab_networks:
      ipv4:
        mgmt: {subnet: "{{ lab_net }}.0.0/24", address: "{{ lab_net }}.0."}
        phy: {subnet: "{{ lab_net }}.1.0/24", address: "{{ lab_net }}.1."}
      ipv6:
        mgmt: {subnet: "fd00:{{ lab_net | replace('.', ':') }}:100::/64", address: "fd00:{{ lab_net | replace('.', ':') }}:100::"}
        phy: {subnet: "fd00:{{ lab_net | replace('.', ':') }}:200::/64", address: "fd00:{{ lab_net | replace('.', ':') }}:200::"}

    # Further networks, by name, and the podman networks that a host has beside the two above.
    lab_fabrics: {}
    lab_links: []
    lab_volumes: [] # further directories of this machine that the hosts see
    lab_single: false # whether the hosts have only the interface mgmt0, with a fixed MAC address
    lab_offline: false # whether the hosts have no route to anything outside the lab

lab:
  children:
    ovn_central:
    ovn_chassis:
  vars:
    # A host of the lab: how it is reached, and what every deployment in the lab says of it.
    lab_mgmt_address: "{{ lab_networks[lab_family].mgmt.address }}{{ lab_ids[inventory_hostname] }}"
    lab_phy_address: "{{ lab_networks[lab_family].phy.address }}{{ lab_ids[inventory_hostname] }}"

    # As a site has it, and twice as fast as a `podman exec` for every step.
    ansible_connection: ssh # with the full name, Ansible reads the plugin again in each task
    ansible_user: root
    ansible_ssh_args: -o ControlMaster=auto -o ControlPersist=300s
    ansible_ssh_common_args: >-
      -o ProxyCommand="podman exec -i %h /usr/sbin/sshd -i"
      -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR
    ansible_python_interpreter: /usr/bin/python3

    # The deployment: what all scenarios have in common. The datapath is in user space, for lack of a kernel module.
    ovn_address: "{{ lab_mgmt_address }}"
    ovn_controller_datapath: netdev
    ovn_controller_encap_interface: phy0
    ovn_controller_bridge_mappings:
      - {network: public, bridge: br-ex}
    ovn_controller_gateway: "{{ inventory_hostname == 'h1' }}"
    ovn_firewall_clients: ["{{ lab_networks[lab_family].mgmt.address }}{{ lab_ids.h2 }}"] # writes to the Northbound in many tests

    # What the checks need: the databases as an operator reaches them, from any host.
    lab_secure: "{{ ovn_tls | default(true) }}"
    lab_nb: "{{ {'remotes': lab_remotes | map('regex_replace', '$', ':6641')} | combine(lab_tls if lab_secure else {}) }}"
    lab_remotes: "{{ lab_central | map('regex_replace', '^', 'ssl:' if lab_secure else 'tcp:') }}"
    lab_tls:
      private_key: /etc/ovn/tls/key.pem
      certificate: /etc/ovn/tls/cert.pem
      ca_cert: /etc/ovn/tls/ca.pem
    lab_central: "{{ groups['ovn_central'] | map('extract', hostvars, 'ovn_address') | map('regex_replace', '^(.*:.*)$', '[\\1]') }}"
    lab_sbctl:
      - ovn-sbctl
      - --db={{ lab_remotes | map('regex_replace', '$', ':6642') | join(',') }}
      - --private-key={{ lab_tls.private_key }}
      - --certificate={{ lab_tls.certificate }}
      - --ca-cert={{ lab_tls.ca_cert }}
    lab_databases:
      - {socket: nb, database: OVN_Northbound, unit: ovn-ovsdb-server-nb}
      - {socket: sb, database: OVN_Southbound, unit: ovn-ovsdb-server-sb}
    # The deployment once more, from within a check.
    lab_deploy: "{{ ['ansible-playbook', 'northbound.ovn.deploy', '--extra-vars=' ~ {'ovn_tls': lab_secure} | to_json] + lab_inventories }}"
    # The environment of a playbook whose output is read: Molecule may have set these otherwise.
    lab_output: {ANSIBLE_FORCE_COLOR: "false", ANSIBLE_DISPLAY_FAILED_STDERR: "false"}
    lab_inventories: "{{ ansible_inventory_sources | map('regex_replace', '^', '--inventory=') }}"
    lab_tunnel: {name: Geneve, port: 6081}
    lab_mirror: "{{ lookup('ansible.builtin.env', 'OVN_DEBIAN_MIRROR') | default('http://deb.debian.org/debian', true) }}"
    lab_verify: "{{ ['quiet', 'network_definition'] + lab_verify_network + lab_verify_operation }}"
    lab_verify_network:
      [network, tunnel, workloads, acl, acl_stateful, routing, snat, load_balancer, dhcp, security_groups, reachability, document, recorded, rule_usage,
       releases]
    lab_verify_operation:
      [rbac, tls, guard, examples, refuse_settings, refuse_shape, refuse_inventory, tags, interrupted, changed_option, preview, failover, absent]
    lab_closed: {name: db-1, host: h2, address: 10.2.0.11}
    lab_open: {name: web-1, host: h1, address: 10.1.0.11}
    lab_absent_stopped: false
    # Where the controller keeps what it packs, and what operations cost. Two scenarios run at a time, and only figures have names of their own.
    lab_cache: "{{ lookup('ansible.builtin.env', 'OVN_CACHE') }}"
    lab_sid_release: "{{ lookup('ansible.builtin.file', lab_cache ~ '/schemas/sid/release') }}" # of OVN
    lab_ephemeral: "{{ lookup('ansible.builtin.env', 'MOLECULE_EPHEMERAL_DIRECTORY') }}"
    lab_programs: "{{ lab_cache }}/schemas/{{ lab_suite if lab_suite in ['bookworm', 'sid'] else 'trixie' }}/bin"  # those of OVN on the controller
    lab_streams_archive: "{{ lab_cache }}/{{ lab_prefix }}-modules.zip"
    # What ../../tasks/pairs.yml connects.
    lab_pairs:
      - {host: h1, name: web-1, mac: "02:00:00:00:01:11", addresses: [10.1.0.11/24]}
      - {host: h2, name: web-2, mac: "02:00:00:00:01:12", addresses: [10.1.0.12/24]}
    # The limits for operations without an interruption: at most one second of lost packets in total, since a busy machine also loses some.
    lab_price: {packets: {lost: 20, still: 1}, conversation: {cuts: 0, still: 1}, writes: {still: 15}}
    lab_verify_chassis: [refuse_chassis, examples]

virtual:
  vars:
    # A virtual machine in a container, whose image molecule/kernel/create.yml builds. SSH enters it through the loopback interface of the container.
    lab_image: localhost/northbound-ovn-kernel:{{ lab_suite }}
    ansible_ssh_common_args: >-
      -o ProxyCommand="podman exec -i %h socat - TCP4:127.0.0.1:22,ai-addrconfig=0"
      -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR

    ovn_controller_datapath: system
