---
# Debian sid: two chassis, and the switch t1 of a fabric, which FRR emulates.
all:
  vars:
    lab_prefix: ovn-evpn
    lab_suite: sid
    lab_net: "10.208"

    ovn_databases_mode: standalone

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}
lab:
  children:
    fabric:
      hosts:
        t1: {ansible_host: "{{ lab_prefix }}-t1"}
  vars:
    ovn_bgp_as: 65101
    ovn_bgp_neighbors: [{address: "{{ lab_net }}.1.{{ lab_ids.t1 }}", as: 65000, password: secret}]
    ovn_bgp_evpn: {web: 10}

    lab_verify: [connect, reboot, confine, limit, refuse, events, ../../bgp/tasks/report, stop]

    # What may happen, and the longest time in seconds without an answer.
    lab_events:
      - name: move the workload
        host: c1
        cause: ovn-nbctl lsp-set-options web-1 requested-chassis=h2
        repair: ovn-nbctl lsp-set-options web-1 requested-chassis=h1
        still: 2
      - {name: restart ovn-controller, host: h1, cause: systemctl restart ovn-controller, still: 3}
      - {name: kill ovn-controller, host: h1, cause: systemctl kill --signal=KILL ovn-controller, still: 3}
      - {name: restart bgpd, host: h1, cause: systemctl restart ovn-frr-bgpd, still: 8}
      - {name: kill bgpd, host: h1, cause: systemctl kill --signal=KILL ovn-frr-bgpd, still: 8}
      - {name: kill zebra, host: h1, cause: systemctl kill --signal=KILL ovn-frr-zebra, still: 8}
      - {name: restart the switch's FRR, host: t1, cause: systemctl restart frr, still: 8}
      - {name: reload the network devices, host: h1, cause: systemctl reload ovn-evpn@10, still: 1}
      - {name: create the network devices again, host: h1, cause: systemctl restart ovn-evpn@10, still: 8}
      - name: lose the chassis, and start its workload on another one
        first: {host: h1, cause: ip link set dev phy0 down, repair: ip link set dev phy0 up}
        host: c1
        cause: ovn-nbctl lsp-set-options web-1 requested-chassis=h2
        repair: ovn-nbctl lsp-set-options web-1 requested-chassis=h1
        still: 8

    lab_faults:
      - name: session
        host: t1
        cause: systemctl stop frr
        says: ["PROBLEM  h1, h2: no BGP session with 10.208.1.41 .* Check its address, AS number and password"]
        repair: systemctl start frr

      - name: FRR
        host: h2
        cause: systemctl stop ovn-frr-bgpd
        says: ["PROBLEM  h2: FRR does not respond, .* Start ovn-frr-zebra and ovn-frr-bgpd"]
        repair: systemctl start ovn-frr-bgpd

      - name: network device
        host: h2
        cause: ip link set dev evpn-lo10 down
        says: ["PROBLEM  h2: VNI 10: evpn-lo10 missing or down, .* Restart ovn-evpn@10"]
        repair: systemctl restart ovn-evpn@10

      # FRR creates its own flood entries again, so this is a switch for which it has none.
      - name: flood entry
        host: h2
        cause: "bridge fdb add 02:00:00:00:00:77 dev evpn-vx10 dst 10.208.1.42 self"
        says: ["PROBLEM  h2: VNI 10: broadcasts do not reach 10.208.1.42. Restart ovn-frr-zebra"]
        repair: "bridge fdb del 02:00:00:00:00:77 dev evpn-vx10 dst 10.208.1.42 self"

      # ovn-controller removes this entry at the next change in the fabric. A repair of the switch must therefore not come just before it.
      - name: workload on two hosts
        host: h2
        cause: "bridge fdb add 02:00:00:00:01:11 dev evpn-lo10 master static"
        says: ["warning  VNI 10: h1 and h2 announce 02:00:00:00:01:11"]
        repair: "bridge fdb del 02:00:00:00:01:11 dev evpn-lo10 master || ! bridge fdb show dev evpn-lo10 | grep 02:00:00:00:01:11"

      - name: VNI that no switch has
        host: t1
        cause: ip link set dev vxlan10 down
        says: ["warning  h1, h2: VNI 10: no switch of the fabric has announced it"]
        repair: ip link set dev vxlan10 up
