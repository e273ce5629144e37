---
- name: Write the script that connects virtual machines of QEMU
  ansible.builtin.copy:
    dest: /usr/local/sbin/ovn-ifup
    mode: "0755"
    content: |
      #!/bin/sh -e
      ovs-vsctl --if-exists del-port "$1"
      ovs-vsctl add-port br-int "$1" -- set Interface "$1" external_ids:iface-id="$1"
      ip link set "$1" mtu 1400 up

- name: Write the unit of a virtual machine of QEMU
  ansible.builtin.copy:
    dest: /etc/systemd/system/vm-1.service
    mode: "0644"
    content: |
      [Unit]
      Wants=ovn-controller.service
      After=ovn-controller.service

      [Service]
      ExecStart=qemu-system-x86_64 -m 128 -nodefaults -nographic -kernel /opt/guest/kernel -initrd /opt/guest/initrd \
        -netdev tap,id=net0,ifname=vm-1,script=/usr/local/sbin/ovn-ifup,downscript= \
        -device virtio-net-pci,netdev=net0,mac=02:00:00:00:01:34,host_mtu=1400
      ExecStopPost=ovs-vsctl --if-exists del-port vm-1
      Restart=on-failure

      [Install]
      WantedBy=multi-user.target

- name: Start the virtual machine of QEMU
  ansible.builtin.systemd_service:
    name: vm-1
    state: started
    enabled: true
    daemon_reload: true
