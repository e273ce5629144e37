---
- name: Stop BIRD, and remove its files
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    parts: "{{ __ovn_bgp_bird_parts }}"
    state: absent
