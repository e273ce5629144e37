---
- name: Find certificates on some hosts outside this run
  ansible.builtin.stat:
    path: "{{ ovn_pki_certificate }}"
  register: __ovn_pki_outside
  loop: "{{ __ovn_pki_hosts_outside[:3] }}"
  delegate_to: "{{ item }}"
  run_once: true
  ignore_unreachable: true
  ignore_errors: true # with run_once, ignore_unreachable alone ends the play

# Hosts with certificates of a second CA could not connect to hosts with certificates of the first one.
- name: Check that no second CA would be created
  ansible.builtin.fail:
    msg: |-
      {{ ovn_pki_ca_host }} has no CA in {{ ovn_pki_ca_directory }}, but {{ __ovn_pki_certified | join(', ') }} already have certificates.
      {{ __ovn_pki_without_ca }}
  run_once: true
  any_errors_fatal: true
  when: __ovn_pki_certified | length > 0
