---
# Connects workloads as the guides do: the tap device of a virtual machine, and the network namespace of a container.
- name: Create the ports of the workloads
  northbound.ovn.logical_switch_port:
    switch: web
    name: "{{ item.name }}"
    addresses: ["{{ item.address }}"]
    port_security: ["{{ item.address }}"]
  loop:
    - {name: vm-1, address: "02:00:00:00:01:21 10.1.0.21"}
    - {name: box-1, address: "02:00:00:00:01:22 10.1.0.22"}
  loop_control:
    label: "{{ item.name }}"

- name: Start a virtual machine with a tap device, and a container without a network
  ansible.builtin.shell:
    cmd: |
      set -e
      ip tuntap add dev vm-1 mode tap
      systemd-run --quiet --unit=vm-1 python3 /opt/lab/guest.py vm-1 02:00:00:00:01:21 10.1.0.21
      systemd-run --quiet --unit=box-1 --service-type=exec --property=PrivateNetwork=yes sleep infinity
      ip netns attach box-1 "$(systemctl show --property=MainPID --value box-1)"
    creates: /run/netns/box-1
  delegate_to: h1

- name: Connect the virtual machine
  northbound.ovn.vif:
    name: vm-1
    type: system
    iface_id: vm-1
  delegate_to: h1

- name: Connect the container
  northbound.ovn.vif:
    name: box-1
    iface_id: box-1
    netns: box-1
    mac: "02:00:00:00:01:22"
    mtu: 1400
    addresses: [10.1.0.22/24]
    gateways: [10.1.0.1]
  delegate_to: h1

- name: Ping the virtual machine from the container and from another chassis
  ansible.builtin.command: ip netns exec {{ item.netns }} ping -n -c 3 -i 0.2 -W 2 10.1.0.21
  register: lab_ping
  until: "' 0% packet loss' in lab_ping.stdout"
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, netns: box-1}
    - {host: h2, netns: web-2}

- name: Disconnect the virtual machine
  northbound.ovn.vif:
    name: vm-1
    state: absent
  delegate_to: h1

- name: Check that no packet arrives
  ansible.builtin.command: ip netns exec box-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.21
  register: lab_ping
  changed_when: false
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h1

- name: Remove the workloads
  ansible.builtin.shell:
    cmd: |
      systemctl stop vm-1 box-1
      ip link delete vm-1
  changed_when: false
  delegate_to: h1

- name: Disconnect the container
  northbound.ovn.vif:
    name: box-1
    netns: box-1
    state: absent
  delegate_to: h1

- name: Remove the ports of the workloads
  northbound.ovn.logical_switch_port:
    name: "{{ item }}"
    state: absent
  loop: [vm-1, box-1]
