---
- name: Stop the ovn-uplinks service
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    parts: [uplinks]
    steps: [services]
    state: absent

- name: Remove the links, rules and sysctls of the uplinks
  ansible.builtin.command:
    cmd: /usr/bin/python3 -B /usr/local/lib/ovn-uplinks/uplinks.py clean
    removes: /usr/local/lib/ovn-uplinks/uplinks.json

- name: Remove the files of the ovn-uplinks service
  northbound.ovn.internal_installation:
    list: "{{ __ovn_controller_list }}"
    parts: [uplinks]
    state: absent
