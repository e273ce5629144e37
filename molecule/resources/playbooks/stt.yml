---
# OVN 25.03 still creates STT tunnels, but the datapath drops every packet in them. verify/refuse_chassis.yml checks that the role rejects them; here
# its check is off.
- name: Verify that STT tunnels are created if the role's check is off
  hosts: ovn_chassis
  tasks:
    - name: Configure STT without the role's check
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_controller
      vars:
        ovn_controller_encap_types: [stt]
        ovn_controller_encap_unchecked: true

    - name: Find the tunnel port
      ansible.builtin.command:
        cmd: ovs-vsctl --bare --columns=ofport,options find Interface type=stt
      register: lab_tunnel_port
      until: lab_tunnel_port.stdout | length > 0
      retries: 10
      delay: 1
      changed_when: false

    - name: Read the flows of the tunnel port
      ansible.builtin.command: ovs-ofctl dump-flows br-int
      register: lab_flows
      changed_when: false

    # STT has no options: its 64-bit key carries the logical ports.
    - name: Check that the tunnel leads to the other chassis, and that its key carries datapath, input port and output port
      ansible.builtin.assert:
        that:
          - "'remote_ip=' ~ hostvars[lab_other].lab_phy_address in lab_tunnel_port.stdout"
          - lab_flows.stdout is search('in_port=' ~ lab_ofport ~ ' actions=move:NXM_NX_TUN_ID.40..54.->NXM_NX_REG14')
          - lab_flows.stdout is search('NXM_NX_REG14.0..14.->NXM_NX_TUN_ID.40..54.,output:' ~ lab_ofport)
      vars:
        lab_other: "{{ groups['ovn_chassis'] | difference([inventory_hostname]) | first }}"
        lab_ofport: "{{ lab_tunnel_port.stdout_lines | first }}"

    - name: Check that no packet passes
      ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
      register: lab_ping
      changed_when: false
      failed_when: "' 100% packet loss' not in lab_ping.stdout"
      when: inventory_hostname == 'h1'

- name: Verify that the chassis can return to Geneve
  hosts: ovn_chassis
  tasks:
    - name: Configure Geneve
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_controller
      vars:
        ovn_controller_encap_unchecked: true

    - name: Wait until the STT tunnels are gone
      ansible.builtin.command: ovs-vsctl --bare --columns=name find Interface type=stt
      register: lab_tunnel_port
      until: lab_tunnel_port.stdout | length == 0
      retries: 10
      delay: 1
      changed_when: false

    - name: Wait until packets pass
      ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 2 10.1.0.12
      register: lab_ping
      until: lab_ping is succeeded
      retries: 60
      delay: 1
      changed_when: false
      when: inventory_hostname == 'h1'
