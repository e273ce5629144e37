---
- name: Stop FRR and remove the network devices
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    except_parts: [bird]
    steps: [services]
    state: absent
  when: __ovn_bgp_existing_units | length > 0

- name: Remove the settings of the tunnels from Open vSwitch
  northbound.ovn.chassis:
    evpn_local_ip: []
    evpn_vxlan_ports: []
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  when: __ovn_bgp_existing_units | length > 0

- name: Remove the FRR and network device files
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    except_parts: [bird]
    state: absent
