---
# Connects a virtual machine that shares its memory with Open vSwitch, as docs/guides/virtual-machines.md does.
# The testpmd program acts as this machine, and answers pings.
- name: Create the port of the virtual machine
  northbound.ovn.logical_switch_port:
    switch: web
    name: vm-2
    addresses: ["02:00:00:00:01:23 10.1.0.23"]

- name: Start the virtual machine
  ansible.builtin.command:
    argv:
      - systemd-run
      - --unit=vm-2
      - --property=RuntimeDirectory=vhost
      - dpdk-testpmd
      - --no-huge
      - -m
      - "256"
      - --no-pci
      - --file-prefix=vm-2
      - --vdev=net_virtio_user0,path=/run/vhost/vm-2.sock,server=1,mac=02:00:00:00:01:23
      - --
      - --forward-mode=icmpecho
      - --total-num-mbufs=2048
      - --stats-period=3600
    creates: /run/vhost/vm-2.sock
  delegate_to: h1

- name: Connect the virtual machine
  northbound.ovn.vif:
    name: vm-2
    type: vhost-user
    socket: /run/vhost/vm-2.sock
    iface_id: vm-2
  delegate_to: h1

- name: Ping the virtual machine from both chassis
  ansible.builtin.command: ip netns exec {{ item.netns }} ping -n -c 3 -i 0.2 -W 2 10.1.0.23
  register: lab_ping
  until: "' 0% packet loss' in lab_ping.stdout"
  retries: 60
  delay: 1
  changed_when: false # a ping changes nothing
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, netns: web-1}
    - {host: h2, netns: web-2}

- name: Disconnect the virtual machine
  northbound.ovn.vif:
    name: vm-2
    state: absent
  delegate_to: h1

- name: Check that no packet arrives
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.23
  register: lab_ping
  changed_when: false # a ping changes nothing
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h1

- name: Remove the virtual machine
  ansible.builtin.command: systemctl stop vm-2
  changed_when: true
  delegate_to: h1

- name: Remove the port of the virtual machine
  northbound.ovn.logical_switch_port:
    name: vm-2
    state: absent
