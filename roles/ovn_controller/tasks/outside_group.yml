---
- name: Check whether the chassis is deployed
  ansible.builtin.stat:
    path: "{{ __ovn_names_chassis_drop_in }}"
    get_checksum: false
  register: __ovn_controller_drop_in

- name: Check that no new chassis gets full access to the databases
  northbound.ovn.internal_plan:
    name: chassis_outside_group
    with_play: true
    given:
      is_deployed: "{{ __ovn_controller_drop_in.stat.exists }}"
      has_full_access: "{{ __ovn_pki_unlisted is defined }}"
    refusal: The chassis was not changed.
