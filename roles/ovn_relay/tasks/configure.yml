---
- name: Configure the address of the relay
  northbound.ovn.internal_ovsdb_member:
    database: OVN_Southbound
    relay: true
    listeners: "{{ __ovn_relay_listeners }}"
  when: not __ovn_relay_fresh

- name: Write the relay unit
  northbound.ovn.internal_installation:
    list: "{{ __ovn_relay_list }}"
    steps: [files]
