---
- name: Start BIRD, or reload it, which keeps its sessions
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    parts: [bird]
    steps: [services]
    restart: "{{ ['ovn-bgp'] if __ovn_bgp_written | default({}) is changed else [] }}" # check mode has not written the file
