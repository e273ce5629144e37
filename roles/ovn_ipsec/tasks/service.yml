---
- name: Start the Open vSwitch IPsec daemon, or restart it with a new certificate
  northbound.ovn.installation:
    list: "{{ __ovn_ipsec_list }}"
