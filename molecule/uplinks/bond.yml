---
- name: Verify the bond
  hosts: h1
  gather_facts: false
  vars:
    lab_unplugged: {fail: ip link set dev sw$n down, mend: ip link set dev sw$n up, most: 2}
    lab_wire: |
      ip link add name eth$n type veth peer name sw$n
      for end in eth$n sw$n; do
        sysctl net.ipv6.conf.$end.disable_ipv6=1
        ip link set dev $end arp off up
      done
    lab_drop: egress bpf direct-action bytecode '1,6 0 0 2'
  tasks:
    # A Linux bridge has no LACP. The kernel of h2 must not answer on these wires.
    - name: Connect eth1 and eth2 of h2 to a switch, which is connected to the network of the lab
      ansible.builtin.shell:
        cmd: |
          set -e
          ovs-vsctl add-br switch -- set Bridge switch datapath_type=netdev
          for n in 0 1 2; do
            {{ lab_wire }}
            ovs-vsctl add-port switch sw$n
          done
          python3 /opt/lab/checksums.py eth0
          ip link set dev eth0 address fe:ff:ff:ff:ff:fe master vmbr0
      changed_when: true
      delegate_to: h2

    - name: Change from the Linux bridge to an interface, and to a bond
      ansible.builtin.include_tasks: tasks/uplink.yml
      loop:
        - {set: {interfaces: [eth1]}, port: eth1, diff: "- +.?up-br-ex"}
        - {set: {interfaces: [eth1, eth2], bond: active-backup}, port: bond-br-ex, diff: "bond.?: .?active-backup"}
      loop_control:
        loop_var: uplink

    - name: Unplug the links of the active-backup bond
      ansible.builtin.include_tasks: tasks/cut.yml
      vars:
        cut: "{{ lab_unplugged | combine({'name': 'active-backup, link down'}) }}"

    - name: Disconnect the active member inside the switch
      ansible.builtin.shell:
        cmd: |
          set -eo pipefail
          member=$(ovs-appctl bond/show bond-br-ex | sed -n 's/^active member mac.*(eth\(.\))$/\1/p')
          ovs-vsctl set Port "sw$member" tag=99
        executable: /bin/bash
      changed_when: true
      delegate_to: h2

    - name: Verify that explain names the member
      ansible.builtin.include_tasks: ../resources/tasks/explain.yml
      vars: {question: {from: web-2, to: "{{ lab_net }}.0.31", port: 80, cause: bond_member}}

    - name: Connect it again
      ansible.builtin.command: ovs-vsctl clear Port sw1 tag -- clear Port sw2 tag
      changed_when: true
      delegate_to: h2

    - name: Verify that explain finds no fault of the bond
      ansible.builtin.include_tasks: ../resources/tasks/explain.yml
      vars: {question: {from: web-2, to: "{{ lab_net }}.0.31", port: 80}}

    - name: Create a member again, as a reload of its driver does
      ansible.builtin.shell:
        cmd: |
          set -e
          n=2
          ip link delete dev eth2
          {{ lab_wire }}
      changed_when: true
      delegate_to: h2

    - name: Verify that health finds the deleted device
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, options: [--limit=h2], refuses: ovs-vsctl set Interface eth2 type=none}}

    # The cuts of the LACP bond show that the member works again.
    - name: Apply the remedy to both ends
      ansible.builtin.shell: for end in eth2 sw2; do ovs-vsctl set Interface $end type=none; ovs-vsctl set Interface $end type='""'; done
      changed_when: true
      delegate_to: h2

    - name: Change to LACP, which the switch does not have yet
      ansible.builtin.include_tasks: tasks/uplink.yml
      vars:
        uplink: {set: {interfaces: [eth1, eth2], bond: lacp}, port: bond-br-ex, diff: "bond.?: .?lacp"}

    - name: Verify that health finds the missing LACP
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, options: [--limit=h2], says: eth1 gets no LACP replies}}

    - name: Configure LACP on the switch
      ansible.builtin.include_tasks: tasks/event.yml
      vars:
        event:
          name: the start of LACP
          hosts: [h2]
          command: ovs-vsctl del-port sw1 -- del-port sw2 -- add-bond switch trunk sw1 sw2 bond_mode=balance-tcp lacp=active other_config:lacp-time=fast

    - name: Cut the links of the LACP bond
      ansible.builtin.include_tasks: tasks/cut.yml
      loop:
        - "{{ lab_unplugged | combine({'name': 'lacp, link down'}) }}"
        - name: lacp, silent link
          fail: for end in eth$n sw$n; do tc qdisc add dev $end clsact; tc filter add dev $end {{ lab_drop }}; done
          mend: for end in eth$n sw$n; do tc qdisc delete dev $end clsact; done
          most: 6
      loop_control:
        loop_var: cut

    - name: Change to the host, and back to the Linux bridge
      ansible.builtin.include_tasks: tasks/uplink.yml
      loop:
        - {set: {host: {addresses: [192.168.251.1/24]}}, port: up-br-ex, diff: 192.168.251.1/24}
        - {set: {linux_bridge: vmbr0}, port: up-br-ex, diff: linux_bridge}
      loop_control:
        loop_var: uplink

    - name: Remove the switch
      ansible.builtin.shell: ovs-vsctl del-br switch && for n in 0 1 2; do ip link delete dev eth$n; done
      changed_when: true
      delegate_to: h2
