---
# Sets the encryption of the whole site to ovn_ipsec. Any central host can do that, so one reachable host is enough.
- name: Encrypt the tunnels, or stop encrypting them
  northbound.ovn.nb_global:
    ipsec: "{{ ovn_ipsec | bool }}"
    # In UDP, which firewalls and load balancing in the underlay handle like other traffic. OVN 22.03 and Open vSwitch 2.17 ignore the option.
    options: "{{ {'ipsec_forceencaps': true} if ovn_ipsec | bool else omit }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.nb_global: "{{ __ovn_names_northbound }}"
  loop: "{{ __ovn_ipsec_writers if __ovn_ipsec_unprepared | length == 0 and not __ovn_ipsec_fresh else [] }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_ipsec_written
  ignore_unreachable: true
  ignore_errors: true # the next task reports the result

- name: Check the encryption of the tunnels
  northbound.ovn.internal_plan:
    name: encryption_report
    given:
      results: "{{ __ovn_ipsec_written.results | default([]) }}"
      unprepared: "{{ __ovn_ipsec_unprepared | reject('in', ansible_play_hosts | difference(ansible_play_batch)) }}"
      is_unknown_site: "{{ ovn_ipsec | bool and __ovn_ipsec_writers | length == 0 }}"
    refusal: The encryption of the tunnels was not changed.
  run_once: true
  register: __ovn_ipsec_report
