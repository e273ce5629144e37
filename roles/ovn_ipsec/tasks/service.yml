---
- name: Start the Open vSwitch IPsec daemon, or restart it with a new certificate
  northbound.ovn.internal_installation:
    list: "{{ __ovn_ipsec_list }}"
