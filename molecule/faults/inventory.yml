---
# Debian 13 (OVN 25.03): three central hosts and two chassis, on which one thing after another breaks.
all:
  vars:
    lab_prefix: ovn-faults
    lab_suite: trixie
    lab_net: "10.209"

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
    c2: {ansible_host: "{{ lab_prefix }}-c2"}
    c3: {ansible_host: "{{ lab_prefix }}-c3"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    ovn_controller_bridge_mappings:
      - {network: public, bridge: br-ex, interfaces: [ext0]}
    lab_prometheus:
      global: {scrape_interval: 1s, evaluation_interval: 1s}
      rule_files: [ovn.rules.yml]
      scrape_configs:
        - job_name: ovn
          static_configs:
            - targets: "{{ groups['lab'] | map('extract', hostvars, 'ovn_address') | map('regex_replace', '$', ':9100') | list }}"

    # Each fault: its hosts, the logical port that it needs, the command that causes it, what the report says about it, the alerts that fire (null: not
    # checked), and the command or playbook that repairs it.
    lab_faults:
      - name: firewall
        host: h2
        cause: |
          nft add table netdev lab
          nft 'add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
          nft add rule netdev lab out udp dport 6081 drop
        says: ["PROBLEM  h2: no packet crosses the tunnels from h2 to h1. Open 6081/udp"]
        repair: nft delete table netdev lab

      - name: loss
        host: h2
        cause: |
          nft add table netdev lab
          nft 'add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
          nft add rule netdev lab out udp dport 6081 numgen random mod 2 == 0 drop
        says: ["PROBLEM  h2: tunnels lose packets: [3-6][0-9] % from h2 to h1. Check"]
        repair: nft delete table netdev lab

      # It drops packets of 1500 bytes, but not those of 1499.
      - name: full size
        host: h2
        cause: |
          nft add table netdev lab
          nft 'add chain netdev lab out { type filter hook egress device phy0 priority 0; }'
          nft add rule netdev lab out ip length 1500 drop
        says: ["PROBLEM  h2: tunnels pass small packets, but drop those of full size: 1442 bytes from h2 to h1. Raise the MTU"]
        repair: nft delete table netdev lab

      - name: underlay
        host: h2
        cause: ip link set dev phy0 down
        says: ["PROBLEM  h2: The underlay interface phy0 is down"]
        repair: ip link set dev phy0 up

      - name: frozen switch
        host: h2
        cause: kill -STOP $(cat /run/openvswitch/ovs-vswitchd.pid)
        says: ["PROBLEM  h2: ovs-vswitchd is frozen, .* systemctl kill --signal=CONT ovs-vswitchd$"]
        alerts: null
        repair: systemctl kill --signal=CONT ovs-vswitchd

      - name: deleted flows
        host: h2
        cause: ovs-ofctl -O OpenFlow15 del-flows br-int
        says: ["PROBLEM  h2: Bridge br-int has (no|lost) flows, .* systemctl restart ovn-controller$"]
        alerts: null
        repair: systemctl restart ovn-controller

      - name: port on two chassis
        host: [h1, h2]
        cause: ovs-vsctl add-port br-int twice0 -- set Interface twice0 type=internal mtu_request=1400 external_ids:iface-id=twice
        port: twice
        says: ["PROBLEM  h[12]: The port twice moves back and forth between this chassis and h[12]: .* remove the interface"]
        alerts: null
        repair: ovs-vsctl del-port br-int twice0

      - name: misspelled iface-id
        host: h2
        cause: ovs-vsctl add-port br-int tap6 -- set Interface tap6 type=internal mtu_request=1400 external_ids:iface-id=B6
        port: b6
        says: ['warning  b6: No chassis has claimed it, and the interface tap6 on h2 has the iface-id "B6". If it is meant, set iface-id=b6']
        repair: ovs-vsctl del-port br-int tap6

      # ovn-controller sets the interface up when it starts, as after a boot.
      - name: interface down
        host: h1
        cause: ip link set dev ext0 down
        says: ["PROBLEM  h1: Bridge br-ex: ext0 is down. .* ip link set dev ext0 up"]
        repair: systemctl restart ovn-controller

      - name: interface missing
        host: h1
        cause: ovs-vsctl add-port br-ex eth9 || true # it reports the error
        says: ["PROBLEM  h1: Bridge br-ex: Open vSwitch cannot use eth9: .*No such device.* remove it from the bridge"]
        repair: ovs-vsctl del-port br-ex eth9

      - name: cable
        host: h1
        cause: ip link set dev cable0 down
        says: ["warning  h1: ext0 has no link. .* Check its cable"]
        repair: ip link set dev cable0 up

      - name: bridge missing
        host: h2
        cause: ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=public:br-out
        says: ["PROBLEM  h2: ovn-bridge-mappings: bridge br-out does not exist. .* Create it"]
        repair: ovs-vsctl set Open_vSwitch . external_ids:ovn-bridge-mappings=public:br-ex

      - name: mtu
        host: h2
        cause: ovs-vsctl add-port br-int big0 -- set Interface big0 type=internal external_ids:iface-id=big mtu_request=1500 && ip link set dev big0 up
        port: big
        says: ["warning  h2: interfaces of workloads have an MTU above 1442, .* Set the MTU of the workloads to 1442"]
        repair: ovs-vsctl del-port br-int big0

      - name: workload without a port
        host: h2
        cause: ovs-vsctl add-port br-int lost0 -- set Interface lost0 type=internal external_ids:iface-id=lost mtu_request=1400 && ip link set dev lost0 up
        says: ["PROBLEM  lost: the Northbound has no such port, so its running workload on h2 has no network"]
        repair: ovs-vsctl del-port br-int lost0

      - name: rejected change
        host: c1
        cause: ovn-nbctl pg-add web -- create Address_Set name=web_ip4
        says: ["PROBLEM  the Southbound rejects the changes of ovn-northd, .*web_ip4"]
        repair: ovn-nbctl pg-del web -- destroy Address_Set web_ip4

      # The chassis may not change its hostname in the Southbound, but deploy may.
      - name: hostname
        host: h1
        cause: ovs-vsctl set Open_vSwitch . external_ids:hostname=h1.example.net
        says: ["PROBLEM  h1: The Southbound has the hostname h1 for chassis h1, .* ovn-sbctl --no-leader-only set Chassis h1 hostname=h1.example.net"]
        alerts: [OVNChassisBehind] # the Southbound also rejects what the chassis reports together with the hostname
        playbook: [deploy, --limit=h1, --tags=ovn_controller_verify]

      - name: certificate
        host: h2
        cause: |
          cp -a /etc/ovn/tls/cert.pem /etc/ovn/tls/cert.good
          openssl req -x509 -key /etc/ovn/tls/key.pem -subj /CN=h2 -not_before 20200101000000Z -not_after 20210101000000Z -out /etc/ovn/tls/cert.pem
        says: ["PROBLEM  h2: certificate .* is not trusted by the CA certificate .* has expired. .* Run ansible-playbook northbound.ovn.deploy"]
        alerts: [OVNCertificateExpires] # open connections remain
        repair: mv /etc/ovn/tls/cert.good /etc/ovn/tls/cert.pem

      - name: refused certificate
        host: h2
        cause: |
          openssl req -x509 -key /etc/ovn/tls/key.pem -subj /CN=h2 -days 300 -out /etc/ovn/tls/cert.pem
          systemctl restart ovn-controller
        says: ["PROBLEM  h2: certificate .* is not trusted by the CA certificate .* Run ansible-playbook northbound.ovn.deploy"]
        alerts: null
        playbook: [deploy, --limit=h2]

      - name: address of the Southbound
        host: h2
        cause: |
          ovs-vsctl get Open_vSwitch . external_ids:ovn-remote > /run/remote
          ovs-vsctl set Open_vSwitch . external_ids:ovn-remote=ssl:127.0.0.1:6642
        says: ["PROBLEM  h2: ovn-controller is not connected to the Southbound"]
        alerts: [OVNChassisBehind, OVNControllerDisconnected]
        repair: ovs-vsctl set Open_vSwitch . external_ids:ovn-remote="$(cat /run/remote)"

      - name: ovn-northd
        host: [c1, c2, c3]
        cause: systemctl stop ovn-northd
        says: ["PROBLEM  c1, c2, c3: ovn-northd is not running, and no checked instance is active, .* systemctl start ovn-northd$"]
        alerts: [OVNDaemonDown, OVNNoActiveNorthd]
        repair: systemctl start ovn-northd

      - name: frozen central host
        host: c1
        cause: kill -STOP $(cat /run/ovn/ovnnb_db.pid /run/ovn/ovnsb_db.pid)
        says: ["PROBLEM  c1: the server of OVN_Northbound and OVN_Southbound is frozen .* --signal=CONT ovn-ovsdb-server-nb ovn-ovsdb-server-sb$"]
        alerts: null
        repair: systemctl kill --signal=CONT ovn-ovsdb-server-nb ovn-ovsdb-server-sb

      - name: no quorum
        host: [c1, c2]
        cause: systemctl stop ovn-ovsdb-server-nb ovn-ovsdb-server-sb
        says: ["PROBLEM  OVN_Northbound and OVN_Southbound have no quorum, .* On c1, c2, .* run northbound.ovn.recover_quorum.* on c1: systemctl start"]
        alerts: null
        repair: systemctl start ovn-ovsdb-server-nb ovn-ovsdb-server-sb

      # After a full disk, a file can have a record that commits an entry which was not written.
      - name: damaged file
        host: c2
        cause: &damage |
          systemctl stop ovn-ovsdb-server-nb
          record='{"commit_index":99999}'
          printf 'OVSDB CLUSTER 23 %s\n%s\n' $(echo "$record" | sha1sum | cut -c-40) "$record" >> /var/lib/ovn/ovnnb_db.db
        says: ["PROBLEM  c2: the file of OVN_Northbound is damaged, .* Run ansible-playbook northbound.ovn.replace_member -e ovn_host=c2"]
        alerts: null
        playbook: [replace_member, --extra-vars=ovn_host=c2]

      - name: damaged majority
        host: [c2, c3]
        cause: *damage
        says: ["PROBLEM  OVN_Northbound has no quorum, .* The files on c2, c3 are damaged or missing. Run northbound.ovn.recover_quorum"]
        alerts: null
        playbook: [recover_quorum]

      # This chassis never had an ovn-controller. Its address is that of c3, since the tunnel test sends packets to it.
      - name: dead chassis
        host: c1
        cause: |
          ovn-sbctl chassis-add ghost geneve {{ lab_net }}.1.13
          ovn-sbctl create Chassis_Private name=ghost chassis=$(ovn-sbctl --bare --columns=_uuid find Chassis name=ghost)
          ovn-nbctl --wait=sb sync
        says: ["PROBLEM  ghost: ovn-controller is behind", "warning  ghost: the chassis is not in the inventory. .* run northbound.ovn.remove_chassis"]
        alerts: [OVNChassisBehind]
        repair: ovn-sbctl chassis-del ghost

      - name: metrics
        host: h2
        cause: systemctl stop ovn-metrics.timer
        says: []
        alerts: [OVNMetricsOld]
        repair: systemctl start ovn-metrics.timer

      - name: disk
        host: c1
        cause: |
          mount -t tmpfs -o size=1M tmpfs /var/lib/ovn
          head -c 1000000 /dev/zero > /var/lib/ovn/full
        says: # the mount also hides the files
          - "PROBLEM  c1: only [0-9] % of the disk with /var/lib/ovn is free"
          - "PROBLEM  c1: the file of OVN_Northbound is missing, .* Run northbound.ovn.backup now"
          - "PROBLEM  c1: the file of OVN_Southbound is missing"
        repair: umount /var/lib/ovn

      - name: physical network
        host: c1
        cause: ovn-nbctl ls-add outside -- lsp-add outside outside-net -- lsp-set-type outside-net localnet -- lsp-set-options outside-net network_name=publik
        says: ['warning  outside-net: no chassis has the physical network "publik", so the port connects nothing. Correct']
        repair: ovn-nbctl ls-del outside

      - name: slow workload
        host: h2
        cause: |
          ovs-vsctl add-port br-int slow0 -- set Interface slow0 type=internal mtu_request=1400 external_ids:iface-id=slow # down, so it accepts no packet
          systemd-run --unit=lab-packets sh -c "while ovs-ofctl packet-out br-int \
            in_port=LOCAL,packet=ffffffffffff02000000000188b5$(printf '0%.0s' $(seq 92)),actions=output:slow0; do :; done"
        says: []
        alerts: [OVNPortDropsPackets]
        repair: |
          systemctl stop lab-packets
          ovs-vsctl del-port br-int slow0
