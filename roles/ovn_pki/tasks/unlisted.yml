---
# Such a host counts as a client, which gets full access. A chassis must not get that by omission.
- name: Check whether the host is a chassis
  ansible.builtin.stat:
    path: "{{ item }}"
    get_checksum: false
  loop: ["{{ __ovn_names_chassis_drop_in }}", /var/run/ovn/ovn-controller.pid]
  register: __ovn_pki_chassis_files

- name: Check that no chassis gets access to the Northbound
  northbound.ovn.internal_plan:
    name: unlisted_certificate
    with_play: true
    given:
      is_chassis: >-
        {{ __ovn_pki_chassis_files.results | map(attribute='stat.exists') is any or ansible_role_names | select('search', 'ovn_controller$') is any }}
      has_access: "{{ __ovn_pki_found.common_name is truthy and 'DNS:ovn-chassis.invalid' not in __ovn_pki_found.subject_alt_names }}"
    refusal: No certificate was changed.
  register: __ovn_pki_unlisted
