---
# Captures the underlay on h1 while both workloads ping without IPsec daemons. With `lab_leaks`, the outage has begun already, and h1 must see clear text.
- name: Capture the packets of the underlay
  ansible.builtin.shell:
    cmd: |
      set -eu
      rm -f /tmp/clear.log /tmp/clear.pcap
      systemd-run --quiet --collect --unit=lab-capture --property=RuntimeMaxSec=3600 --property=StandardError=file:/tmp/clear.log \
        tcpdump --immediate-mode -U -nn -i phy0 -w /tmp/clear.pcap udp port 6081 or icmp
  changed_when: false # this prepares the lab, the deployment stays the same
  delegate_to: h1

- name: Wait until the capture has begun
  ansible.builtin.wait_for:
    path: /tmp/clear.log
    search_regex: listening
  delegate_to: h1

- name: Cause the outage
  ansible.builtin.include_tasks: ipsec_outage.yml
  when: not lab_leaks

# The last ping crosses the underlay after the others, so the capture is complete when it contains that ping.
- name: Ping in both directions, and then across the underlay
  ansible.builtin.shell:
    cmd: |
      set -eu
      if ip netns exec {{ item.workload }} ping -n -c 5 -i 0.2 -W 1 {{ item.peer }}; then exit 1; fi
      ping -n -c 1 -W 60 {{ hostvars[item.other].lab_phy_address }}
  register: lab_ping
  changed_when: false # a ping changes nothing
  failed_when: lab_ping.rc != 0 or '5 packets transmitted, 0 received' not in lab_ping.stdout
  loop:
    - {host: h1, workload: web-1, peer: 10.1.0.12, other: h2}
    - {host: h2, workload: web-2, peer: 10.1.0.11, other: h1}
  delegate_to: "{{ item.host }}"

- name: Wait until the capture is complete
  ansible.builtin.command: tcpdump -nn -r /tmp/clear.pcap icmp[icmptype] = icmp-echo and src {{ hostvars['h2'].lab_phy_address }}
  register: lab_packets
  changed_when: false # it only reads
  until: lab_packets.stdout_lines | length > 0
  retries: 60
  delay: 1
  delegate_to: h1

- name: Check that tunnel packets crossed the underlay unencrypted {{ 'as expected' if lab_leaks else 'at no time' }}
  ansible.builtin.shell:
    cmd: systemctl stop lab-capture && tcpdump -nn -r /tmp/clear.pcap udp port 6081
  register: lab_packets
  changed_when: false # it only reads
  failed_when: lab_packets.rc != 0 or ('ICMP echo request' not in lab_packets.stdout if lab_leaks else lab_packets.stdout != '')
  delegate_to: h1
