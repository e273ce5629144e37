---
- name: Find the FRR and network device units
  ansible.builtin.find:
    paths: [/etc/systemd/system]
    recurse: true
    depth: 2 # the devices only have links, in a directory that may be missing
    patterns: ["ovn-frr-*.service", "ovn-evpn@?*.service"]
    file_type: any
  register: __ovn_bgp_existing

- name: Stop FRR and remove the network devices
  ansible.builtin.systemd_service:
    name: "{{ item }}"
    state: stopped
    enabled: false
  loop: "{{ __ovn_bgp_existing.files | map(attribute='path') | map('basename') | unique | sort }}"

- name: Remove the settings of the tunnels from Open vSwitch
  northbound.ovn.chassis:
    evpn_local_ip: []
    evpn_vxlan_ports: []
  when: __ovn_bgp_existing.files | length > 0

- name: Remove the FRR and network device files
  ansible.builtin.file:
    path: "{{ item }}"
    state: absent
  loop: >-
    {{ [__ovn_bgp_frr_file, __ovn_bgp_frr_copy, __ovn_bgp_frr_copy ~ '.new', __ovn_bgp_frr_apparmor, '/etc/systemd/system/ovn-evpn@.service']
       + __ovn_bgp_frr_daemons | map('regex_replace', '^(.*)$', '/etc/systemd/system/ovn-frr-\1.service') }}
  when: __ovn_bgp_existing.files | length > 0
