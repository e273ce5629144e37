---
# The playbook upgrade restarts Open vSwitch by a reload. Meanwhile the kernel forwards the packets of known connections. Only ovs-vswitchd forwards
# ARP requests, so the workload must know the MAC address: without KVM, the restart takes minutes.
- name: Ping across the tunnel while Open vSwitch restarts
  ansible.builtin.shell:
    cmd: |
      set -e
      replies() { grep -c 'bytes from' /tmp/lab-pings || true; }
      wait_for_ten_replies() {
        wanted=$(($(replies) + 10))
        until [ "$(replies)" -ge "$wanted" ]; do sleep 0.2; done
      }
      : > /tmp/lab-pings
      ip -n web-1 neighbour replace 10.1.0.12 lladdr 02:00:00:00:01:12 dev web-1
      before=$(cat /run/openvswitch/ovs-vswitchd.pid)
      ip netns exec web-1 ping -D -n -i 0.2 10.1.0.12 > /tmp/lab-pings &
      wait_for_ten_replies
      systemctl reload openvswitch-switch
      wait_for_ten_replies
      kill -INT $!
      wait
      [ "$before" != "$(cat /run/openvswitch/ovs-vswitchd.pid)" ]
      python3 /opt/lab/streams.py "$(date +%s)" /tmp/lab-pings
  timeout: 3600 # an emulated host is slow
  register: lab_reload
  changed_when: false
  delegate_to: h1

- name: Check that no packet was lost
  ansible.builtin.assert:
    that: (lab_reload.stdout | from_json).packets.lost == 0
    fail_msg: "{{ lab_reload.stdout }}"
    quiet: true
