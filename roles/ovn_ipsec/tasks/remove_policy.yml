---
- name: Allow unencrypted tunnel packets
  northbound.ovn.internal_installation:
    list: "{{ __ovn_ipsec_policy_list }}"
    state: absent
