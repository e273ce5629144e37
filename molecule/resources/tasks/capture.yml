---
# Captures the packets of the underlay during a ping and a request between web-1 on h1 and web-2 on h2: /tmp/underlay.pcap on h2.
# The first packets of a new port may be lost until both chassis have its flows.
- name: Wait for the first packet
  ansible.builtin.command: ip netns exec web-1 ping -n -c 1 -W 1 10.1.0.12
  register: lab_ping
  until: lab_ping is succeeded
  retries: 120 # strongSwan repeats an aborted negotiation only after 165 seconds
  delay: 1
  changed_when: false # a ping changes nothing
  delegate_to: h1

# On h2, since a capture on h1 does not show what DPDK sends.
- name: Ping across the tunnel, and capture the packets of the underlay
  ansible.builtin.shell:
    cmd: |
      set -eu
      rm -f /tmp/underlay.log /tmp/underlay.pcap # tcpdump changes the owner of its file, and could not overwrite it
      timeout 300 tcpdump --immediate-mode -U -nn -i phy0 -w /tmp/underlay.pcap 2>/tmp/underlay.log &
      capture=$!
      until grep -qs listening /tmp/underlay.log; do kill -0 $capture; sleep 0.1; done
      ip netns exec web-2 ping -n -c 10 -i 0.2 -W 2 10.1.0.11
      ip netns exec web-2 python3 /opt/lab/ask.py --wait 10.1.0.11 80
      kill $capture # a background job of a script may ignore SIGINT
      wait $capture || true
  register: lab_ping
  changed_when: false # a ping changes nothing
  delegate_to: h2
