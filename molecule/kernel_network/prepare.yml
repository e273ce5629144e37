---
# The hosts as they are before OVN arrives. Each task takes seconds on an emulated host, so one task runs many commands.
- name: Prepare the hosts as in all scenarios
  ansible.builtin.import_playbook: ../resources/playbooks/prepare.yml

- name: Prepare the test programs
  hosts: ovn_chassis:r1
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Check that the hosts reach nothing outside the lab
      ansible.builtin.shell: ip -4 route show table all; ip -6 route show table all
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout is search('default| via ')

    - name: Copy the programs
      ansible.builtin.copy:
        src: files/{{ item }}
        dest: "{{ lab_files }}/"
        mode: "0644"
      loop: [serve.py, connect.py, compare.py]

- name: Create the provider's network
  hosts: r1
  gather_facts: false
  tasks:
    - name: Install Open vSwitch, because the kernel of the machine may lack VLAN devices
      ansible.builtin.apt:
        name: openvswitch-switch

    - name: Connect the router to the VLAN
      ansible.builtin.shell:
        cmd: |
          set -e
          sysctl net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1
          ovs-vsctl add-br switch -- set Bridge switch datapath_type=netdev \
            -- add-port switch mgmt0 trunks={{ lab_vlan }} -- add-port switch vlan tag={{ lab_vlan }} -- set Interface vlan type=internal
          ip link set vlan up
          # An emulated gateway chassis on a busy machine can miss the default of three requests, one per second.
          sysctl net.ipv4.neigh.vlan.mcast_solicit=120 net.ipv6.neigh.vlan.mcast_solicit=120
          ip address add 192.0.2.254/24 dev vlan
          ip address add 2001:db8::1/64 dev vlan nodad
      changed_when: true

    - name: Start the outside hosts
      ansible.builtin.shell:
        cmd: |
          set -e
          ip netns add {{ item.name }}
          ip link add {{ item.name }} up type veth peer name eth0 netns {{ item.name }}
          ip address add {{ item.router }}/24 dev {{ item.name }}
          ip address add fe80::1/64 dev {{ item.name }} nodad
          ip route add {{ item.addresses[0] }} dev {{ item.name }} mtu lock {{ item.mtu }}
          ip route add {{ item.addresses[1] }} dev {{ item.name }} mtu lock {{ item.mtu }}
          ip -n {{ item.name }} -batch - <<END
          link set lo up
          link set eth0 up
          address add {{ item.addresses[0] }}/24 dev eth0
          address add {{ item.addresses[1] }}/64 dev eth0 nodad
          route add default via {{ item.router }}
          route add default via fe80::1 dev eth0
          END
          systemd-run --unit=serve-{{ item.name }} ip netns exec {{ item.name }} python3 {{ lab_files }}/serve.py {{ item.name }}
      changed_when: true
      loop:
        - {name: internet, addresses: "{{ lab_internet }}", router: 203.0.113.1, mtu: 1500}
        - {name: remote, addresses: "{{ lab_remote }}", router: 198.51.100.1, mtu: "{{ lab_remote_mtu }}"}
      loop_control:
        label: "{{ item.name }}"

- name: Configure the gateways as Proxmox VE does
  hosts: virtual
  gather_facts: false
  vars:
    lab_router: "{{ hostvars.r1.lab_mgmt_address }}"
  tasks:
    - name: Move the management interface into a VLAN-aware Linux bridge
      ansible.builtin.shell:
        cmd: |
          set -e
          cd /etc/systemd/network
          cat > 05-vmbr0.netdev <<END
          [NetDev]
          Name=vmbr0
          Kind=bridge
          MACAddress=$(cat /sys/class/net/mgmt0/address)
          [Bridge]
          VLANFiltering=yes
          END
          cat > 05-mgmt0.network <<END
          [Match]
          Name=mgmt0
          [Network]
          Bridge=vmbr0
          [BridgeVLAN]
          PVID=1
          EgressUntagged=1
          VLAN={{ lab_vlan }}
          END
          cat > 05-vmbr0.network <<END
          [Match]
          Name=vmbr0
          [Network]
          Address={{ lab_mgmt_address }}/24
          [Route]
          Destination={{ lab_internet[0] }}
          Gateway={{ lab_router }}
          [Route]
          Destination={{ lab_remote[0] }}
          Gateway={{ lab_router }}
          END
          networkctl reload
          /usr/lib/systemd/systemd-networkd-wait-online --interface=vmbr0:routable --timeout=600
      changed_when: true

    - name: Start a firewall that tracks the connections of its own guests in zone 1
      ansible.builtin.shell:
        cmd: |
          set -e
          modprobe br_netfilter
          nft --file - <<END
          table inet host {
            chain zones {
              type filter hook prerouting priority raw
              iifname "fwbr*" ct zone set 1
            }
            chain input {
              type filter hook input priority filter
              ct state invalid drop
            }
            chain forward {
              type filter hook forward priority filter; policy drop
              ct state established,related accept
              ip saddr {{ lab_guest }} accept
            }
          }
          END
      changed_when: true

    # The connection stays idle, so the kernel does not track it again after a flush.
    - name: Start a guest behind a firewall bridge, with an open connection
      ansible.builtin.shell:
        cmd: |
          set -e
          ip -batch - <<END
          netns add guest
          link add fwbr100i0 up type bridge
          link add veth100i0 master fwbr100i0 up type veth peer name eth0 netns guest
          link add fwln100i0 master fwbr100i0 up type veth peer name fwpr100p0
          link set fwpr100p0 master vmbr0 up
          END
          ip -n guest -batch - <<END
          link set eth0 up
          address add {{ lab_guest }}/24 dev eth0
          route add {{ lab_internet[0] }} via {{ lab_router }}
          END
          systemd-run --unit=guest --service-type=notify --property=NotifyAccess=all ip netns exec guest \
            bash -ec 'exec 3<>/dev/tcp/{{ lab_internet[0] }}/80; systemd-notify --ready; sleep infinity'
          conntrack --dump --zone 1 --proto tcp --output id > /var/tmp/lab-zone-1
          grep ESTABLISHED /var/tmp/lab-zone-1
      changed_when: true
