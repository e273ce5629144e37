---
# For an operation that changes something before it issues certificates: fail now if it could not issue them.
- name: Read the CA certificate
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/read_ca.yml"

- name: Check whether the host has a certificate
  ansible.builtin.stat:
    path: "{{ ovn_pki_certificate }}"
  register: __ovn_pki_own
  ignore_unreachable: true
  when: ovn_pki_mode == 'authority' and __ovn_pki_authorities | length == 0

- name: Check that the CA exists if a host needs a certificate
  ansible.builtin.fail:
    msg: |-
      Nothing was changed. {{ __ovn_pki_lacking | join(', ') }} needs a certificate, but {{ ovn_pki_ca_host }} is unreachable or has no CA.
      {{ __ovn_pki_without_ca }}
  run_once: true
  when:
    - __ovn_pki_lacking | length > 0
    - __ovn_pki_authority is unreachable or __ovn_pki_lacking | length < __ovn_pki_examined | length
  vars:
    __ovn_pki_examined: >-
      {{ ansible_play_hosts | map('extract', hostvars) | selectattr('__ovn_pki_own.stat', 'defined') | map(attribute='inventory_hostname') }}
    __ovn_pki_lacking: "{{ __ovn_pki_examined | map('extract', hostvars) | rejectattr('__ovn_pki_own.stat.exists') | map(attribute='inventory_hostname') }}"
