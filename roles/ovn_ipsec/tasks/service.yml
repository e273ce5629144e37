---
- name: Start the Open vSwitch IPsec daemon, or give it a new certificate
  northbound.ovn.internal_installation:
    list: "{{ __ovn_ipsec_list }}"
    restart: "{{ ['openvswitch-ipsec'] if __ovn_ipsec_ends_associations | default(false) else [] }}"
