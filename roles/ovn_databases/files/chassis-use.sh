#!/bin/sh
# Prints whether OVN uses this host: "new", "idle" or "workloads". Fails if it cannot tell.
set -eu

if ! settings=$(ovs-vsctl --timeout=10 --bare --columns=external_ids list Open_vSwitch); then
    # Open vSwitch is not installed, or is stopped.
    if grep -qs '"ovn-remote' /etc/openvswitch/conf.db; then
        exit 1
    fi
    settings=
fi

# Without OVN, libvirt and Neutron set iface-id too.
case $settings in
    *ovn-remote*) ;;
    *)
        echo new
        exit 0
        ;;
esac

interfaces=$(ovs-vsctl --timeout=10 --bare --columns=external_ids list Interface)
case $interfaces in
    *iface-id=*) echo workloads ;;
    *) echo idle ;;
esac
