---
# Debian 13 (OVN 25.03): containers and virtual machines that connect themselves.
all:
  vars:
    lab_prefix: ovn-workloads
    lab_suite: workloads
    lab_net: "10.160"
    lab_offline: true # some programs of the workloads look for other hosts by themselves
    ovn_controller_podman: true
    ovn_controller_docker: true
    ovn_controller_cni: true

ovn_central:
  hosts:
    c1: {ansible_host: "{{ lab_prefix }}-c1"}
ovn_chassis:
  hosts:
    h1: {ansible_host: "{{ lab_prefix }}-h1"}
    h2: {ansible_host: "{{ lab_prefix }}-h2"}

lab:
  vars:
    lab_verify: [network]
    lab_verify_chassis: []

    # A workload of each kind on h1. `name` is the logical switch port, which has a UUID as its name if libvirt connects it.
    lab_workloads:
      - {name: box-1, kind: podman, address: 10.1.0.31, mac: "02:00:00:00:01:31", stop: podman stop --time 0 box-1, start: podman start box-1}
      - {name: box-2, kind: quadlet, address: 10.1.0.32, mac: "02:00:00:00:01:32", stop: systemctl stop box-2, start: systemctl start box-2}
      - name: machine-1
        kind: nspawn
        address: 10.1.0.33
        mac: "02:00:00:00:01:33"
        stop: systemctl stop systemd-nspawn@machine-1
        start: systemctl start systemd-nspawn@machine-1
      - {name: vm-1, kind: qemu, address: 10.1.0.34, mac: "02:00:00:00:01:34", stop: systemctl stop vm-1, start: systemctl start vm-1}
      - name: 5f3a1c1e-8f0b-4c0e-9d53-0b6a6c1a4d11
        kind: libvirt
        address: 10.1.0.35
        mac: "02:00:00:00:01:35"
        stop: virsh destroy vm-2
        start: virsh start vm-2
      - {name: shop-1, kind: docker, address: 10.1.0.36, mac: "02:00:00:00:01:36", stop: docker stop --time 0 shop-1, start: docker start shop-1}
      - name: shop-2
        kind: compose
        address: 10.1.0.37
        mac: "02:00:00:00:01:37"
        stop: docker compose --project-directory /srv/shop stop --timeout 0
        start: docker compose --project-directory /srv/shop start
      - {name: shop-3, kind: containerd, address: 10.1.0.38, mac: "02:00:00:00:01:38", stop: systemctl stop shop-3, start: systemctl start shop-3}
