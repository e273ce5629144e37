---
# Sets the encryption of the whole site to ovn_ipsec. No chassis may block unencrypted packets while the site still needs them.
- name: Read whether the tunnels are encrypted
  northbound.ovn.nb_global:
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.nb_global: "{{ __ovn_names_northbound }}"
  loop: "{{ [] if __ovn_ipsec_fresh else __ovn_ipsec_central }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_ipsec_site
  ignore_unreachable: true
  ignore_errors: true # one central host is enough

- name: Read the tunnels, because the inventory has no central hosts
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/plan_policy.yml"
  when: ovn_ipsec | default(false) | bool and not groups['ovn_central'] | default([])

- name: Plan the encryption of the tunnels
  northbound.ovn.internal_plan:
    name: encryption_plan
    given:
      ovn_ipsec: "{{ ovn_ipsec | bool if ovn_ipsec is defined else '' }}"
      readings: "{{ __ovn_ipsec_site.results | default([]) }}"
      has_central: "{{ groups['ovn_central'] | default([]) | length > 0 }}"
      has_chassis_group: "{{ groups['ovn_chassis'] | default([]) | length > 0 }}"
      later_hosts: "{{ ansible_play_hosts | difference(ansible_play_batch) }}"
      chassis: "{{ __ovn_ipsec_chassis }}"
    refusal: The encryption of the tunnels was not changed.
  run_once: true
  register: __ovn_ipsec_plan

- name: Allow unencrypted tunnel packets on all chassis
  northbound.ovn.internal_installation:
    list: "{{ __ovn_ipsec_policy_list }}"
    state: absent
  loop: "{{ __ovn_ipsec_plan.unblock }}"
  delegate_to: "{{ item }}"
  run_once: true
  register: __ovn_ipsec_unblocked
  ignore_unreachable: true
  ignore_errors: true # the next task reports the result

- name: Check that all chassis allow unencrypted tunnel packets
  northbound.ovn.internal_plan:
    name: unblocked_chassis
    given: {results: "{{ __ovn_ipsec_unblocked.results }}"}
    refusal: The encryption of the tunnels was not changed.
  run_once: true
  when: __ovn_ipsec_plan.unblock | length > 0

- name: Encrypt the tunnels, or stop encrypting them
  northbound.ovn.nb_global:
    ipsec: "{{ __ovn_ipsec_plan.is_wanted }}"
    # In UDP, which firewalls and load balancing in the underlay handle like other traffic. OVN 22.03 and Open vSwitch 2.17 ignore the option.
    options: "{{ {'ipsec_forceencaps': true} if __ovn_ipsec_plan.is_wanted else omit }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  module_defaults:
    northbound.ovn.nb_global: "{{ __ovn_names_northbound }}"
  loop: "{{ __ovn_ipsec_plan.writers }}"
  delegate_to: "{{ item }}"
  run_once: true

- name: Block unencrypted tunnel packets on the chassis that have waited
  ansible.builtin.systemd_service:
    name: ovn-ipsec-policy
    state: started
    enabled: true
  loop: "{{ [] if ansible_check_mode else __ovn_ipsec_plan.block }}" # check mode has not written the unit
  delegate_to: "{{ item }}"
  run_once: true
