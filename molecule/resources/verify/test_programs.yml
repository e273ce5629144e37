---
# A central host that is not a chassis sends real packets, and runs no daemon for it.
- name: Send real packets in the sandbox
  northbound.ovn.reachability:
    answer_by: packets
    expectations: [{from: {ports: [web-1]}, to: {ports: [web-2]}, expect: allow}]

- name: Check that no daemon of a chassis is enabled, or has ever run
  ansible.builtin.shell:
    cmd: |
      find /etc/systemd/system /run/systemd/system-preset -name 'openvswitch*' -o -name 'ovs*' -o -name 'ovn-host*' -o -name '*.preset'
      ls /var/lib/openvswitch/conf.db /var/log/ovn/ovn-controller.log
  register: lab_traces
  changed_when: false # it only reads
  failed_when: lab_traces.stdout | length > 0
