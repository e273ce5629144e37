---
- name: Plan the new certificates of all hosts
  northbound.ovn.internal_plan:
    name: rotation_plan
    reported: {found: __ovn_pki_found}
    given:
      hosts: "{{ __ovn_pki_hosts | select('in', ansible_play_hosts) | list }}"
      age: "{{ __ovn_pki_age | int }}"
      signers: "{{ __ovn_pki_authority.authorities | default([]) | map(attribute='key_id') }}"
      replace: "{{ __ovn_pki_replace | bool }}"
      leaked: "{{ __ovn_pki_leaked | bool }}"
  register: __ovn_pki_plan
  run_once: true
