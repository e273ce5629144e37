---
# Creates the workloads of this host in `lab_workloads`: namespaces behind a veth pair, an internal interface, or a tap device (../files/machine.py).
- name: Install the service of the servers
  ansible.builtin.copy:
    src: answer@.service
    dest: /etc/systemd/system/
    mode: "0644"

- name: Create the directory for the settings
  ansible.builtin.file:
    path: /etc/workloads
    state: directory
    mode: "0755"

- name: Write the settings for reset-workload
  ansible.builtin.copy:
    dest: /etc/workloads/{{ item.name }}
    content: |
      DEVICE={{ 'eth0' if item.kind == 'tap' else item.name }}
      MAC={{ item.mac }}
      IPV4=198.51.100.{{ item.number }}/26
      IPV6={{ lab_switches[item.switch].ipv6 }}{{ item.number }}/64
      GATEWAY4={{ lab_switches[item.switch].ipv4 }}
      GATEWAY6={{ lab_switches[item.switch].ipv6 }}1
      PORT={{ item.port | default(80) }}
    mode: "0644"
  loop: "{{ lab_workloads[inventory_hostname] }}"
  loop_control: &label
    label: "{{ item.name }}"

# The userspace datapath does not compute checksums that are left to the hardware.
- name: Create the veth pairs
  ansible.builtin.shell:
    cmd: |
      set -e
      ip netns add {{ item.name }}
      ip link add veth-{{ item.name }} mtu 1400 up type veth peer name {{ item.name }} netns {{ item.name }}
      ip netns exec {{ item.name }} python3 /opt/lab/checksums.py {{ item.name }}
    creates: /run/netns/{{ item.name }}
  loop: "{{ lab_workloads[inventory_hostname] | selectattr('kind', '==', 'veth') }}"
  loop_control: *label

- name: Start the machines behind tap devices
  ansible.builtin.shell:
    cmd: |
      set -e
      mkdir -p /run/machines
      touch /run/machines/{{ item.name }}
      unshare --net=/run/machines/{{ item.name }} ip tuntap add eth0 mode tap
      ip tuntap add tap-{{ item.name }} mode tap
      ip link set tap-{{ item.name }} mtu 1400 up
      systemd-run --quiet --collect --unit=machine-{{ item.name }} machine {{ item.name }}
    creates: /run/machines/{{ item.name }}
  loop: "{{ lab_workloads[inventory_hostname] | selectattr('kind', '==', 'tap') }}"
  loop_control: *label

- name: Connect the workloads to the bridge
  northbound.ovn.vif:
    name: "{{ item.name if item.kind == 'internal' else item.kind ~ '-' ~ item.name }}"
    iface_id: "{{ item.name }}"
    type: "{{ 'internal' if item.kind == 'internal' else 'system' }}"
    netns: "{{ item.name if item.kind == 'internal' else omit }}"
    mac: "{{ item.mac if item.kind == 'internal' else omit }}"
    mtu: "{{ 1400 if item.kind == 'internal' else omit }}"
    wait_installed: true
  loop: "{{ lab_workloads[inventory_hostname] }}"
  loop_control: *label

- name: Configure the workloads, and start their servers
  ansible.builtin.command: reset-workload
  changed_when: true
