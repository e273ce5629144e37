---
- name: Stop BIRD, and remove its files
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    parts: [bird]
    state: absent
