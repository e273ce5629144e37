---
# The workloads have answered pings, so the filter of each device must have dropped packets.
# tests/integration/deploy/vif/test_ingress_filter.py has the protocols.
- name: Check that the ingress filter of each workload has dropped packets
  ansible.builtin.shell:
    cmd: tc -statistics qdisc show dev "$(ovs-vsctl --bare --columns=name find Interface 'ofport>0' external_ids:iface-id={{ item.name }})" ingress
  register: lab_filter
  changed_when: false # it only reads
  failed_when: lab_filter.stdout is not search('dropped [1-9]')
  loop: "{{ lab_workloads }}"
  loop_control:
    label: "{{ item.kind }}"
