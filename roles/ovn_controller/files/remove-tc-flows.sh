#!/bin/sh
# Removes the TC flower filters from the ports of the kernel datapath. An ovs-vswitchd without hardware offload does not see the filters of its
# predecessor, and leaves those of tunnel devices and internal ports, where they would forward packets by old rules.
set -eu
[ -e /sys/class/net/ovs-system ] || exit 0 # the kernel datapath has no bridge
ports=$(ovs-appctl --timeout=30 dpctl/show system@ovs-system)
echo "$ports" | sed -n 's/^[[:space:]]*port [0-9]*: \([^ ]*\).*/\1/p' | while read -r device; do
    [ -e "/sys/class/net/$device" ] || continue # its workload has stopped meanwhile
    filters=$(tc filter show dev "$device" ingress && tc filter show dev "$device" egress)
    case $filters in
        *" flower "*) tc qdisc del dev "$device" parent ffff:fff1 ;; # ingress or clsact, which Open vSwitch has created for them
    esac
done
