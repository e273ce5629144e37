---
# Packets between chassis cross the underlay in the configured tunnel, and a disabled port receives none.
- name: Ping across the tunnel, and capture the packets of the underlay
  ansible.builtin.include_tasks: ../tasks/capture.yml

- name: Read the captured packets
  ansible.builtin.command:
    argv: [tcpdump, -nn, -r, /tmp/underlay.pcap, "{{ item }}"]
  register: lab_packets
  changed_when: false
  loop:
    - "udp dst port {{ lab_tunnel.port }} and src host {{ hostvars['h1'].lab_phy_address }} and dst host {{ hostvars['h2'].lab_phy_address }}"
    - "udp dst port {{ lab_tunnel.port }} and src host {{ hostvars['h2'].lab_phy_address }} and dst host {{ hostvars['h1'].lab_phy_address }}"
    - net 10.1.0.0/24
  delegate_to: h2

# Either the ping or the request counts. Each gets a random source port in the tunnel, and tcpdump takes some ports for other protocols, such as 6343 for sFlow.
- name: Check that tunnelled packets crossed in both directions, and no others
  ansible.builtin.assert:
    that:
      - "' 0% packet loss' in lab_ping.stdout"
      - "'\"name\": \"web-1\"' in lab_ping.stdout"
      - lab_packets.results[0].stdout is search('(?s)' ~ lab_tunnel.name ~ ', .{1,90}IP 10[.]1[.]0[.]11([.]80)? > 10[.]1[.]0[.]12')
      - lab_packets.results[1].stdout is search('(?s)' ~ lab_tunnel.name ~ ', .{1,90}IP 10[.]1[.]0[.]12([.][0-9]+)? > 10[.]1[.]0[.]11')
      - lab_packets.results[2].stdout | length == 0

- name: Disable the port of web-2
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-2
    enabled: false
    wait: hv

- name: Check that no packet arrives
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
  register: lab_ping
  changed_when: false
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h1

- name: Enable the port of web-2
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-2
    enabled: true
    wait: hv

- name: Check that packets arrive again
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h1
