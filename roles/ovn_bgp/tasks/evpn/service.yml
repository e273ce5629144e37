---
- name: Create the network devices of each VNI, and start or reload FRR
  northbound.ovn.internal_installation:
    list: "{{ __ovn_bgp_list }}"
    except_parts: [bird]
    steps: [services]
    restart: "{{ ['ovn-frr-bgpd'] if __ovn_bgp_written | default({}) is changed else [] }}" # check mode has not written the file
