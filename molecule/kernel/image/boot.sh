#!/bin/sh
# Boots the virtual machine, and moves the interfaces mgmt0 and phy0 of the container into it, with their addresses. A third interface is only for
# SSH: port 22 of the container's loopback interface leads there.
set -eu

settings= # of the guest's network, for systemd
configure() { # LINK MAC ADDRESS
    settings="$settings systemd.set_credential_binary=network.link.10-$1:$(printf '[Match]\nMACAddress=%s\n[Link]\nName=%s\n' "$2" "$1" | base64 -w 0)"
    settings="$settings systemd.set_credential_binary=network.network.10-$1:$(printf '[Match]\nName=%s\n[Network]\nAddress=%s\n' "$1" "$3" | base64 -w 0)"
}

ssh_mac=52:54:00:00:00:16
configure ssh0 $ssh_mac 10.0.2.15/24
set -- -netdev user,id=ssh0,restrict=on,ipv6=off,hostfwd=tcp:127.0.0.1:22-:22 -device virtio-net-pci,netdev=ssh0,mac=$ssh_mac
for link in mgmt0 phy0; do
    # The guest's MAC address must differ from the container's random one, or the bridge keeps its packets.
    address=$(cat /sys/class/net/$link/address)
    case $address in
        52:*) mac=56:${address#*:} ;;
        *) mac=52:${address#*:} ;;
    esac
    configure $link "$mac" "$(ip -oneline address show dev $link scope global | awk '{print $4; exit}')"
    ip address flush dev $link
    ip link add bridge-$link type bridge
    ip tuntap add vm-$link mode tap
    for part in $link vm-$link; do ip link set "$part" master "bridge-$link" up; done
    ip link set bridge-$link up
    # The userspace datapath of the other hosts drops packets whose checksum is left to the hardware.
    set -- "$@" -netdev tap,id=$link,ifname=vm-$link,script=no,downscript=no -device "virtio-net-pci,netdev=$link,mac=$mac,csum=off"
done

# Some virtual machines have /dev/kvm without a processor that supports it. Without KVM, QEMU emulates the processor: services start slowly, and other
# tests have priority.
accelerator=tcg,tb-size=256
if [ -e /dev/kvm ] && grep -qwE 'vmx|svm' /proc/cpuinfo; then accelerator=kvm; fi
exec nice -n 10 qemu-system-x86_64 -accel $accelerator -cpu max -m 768 -nodefaults -display none -serial stdio -device virtio-rng-pci \
    -drive file=/vm/disk,if=virtio,snapshot=on -kernel /vm/kernel -initrd /vm/initrd \
    -append "root=/dev/vda rw console=ttyS0 mitigations=off systemd.default_timeout_start_sec=900 systemd.hostname=$(hostname)$settings" "$@"
