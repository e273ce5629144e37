---
# One chassis runs these tasks. The settings of the other host count, and its other rules stay.
- name: Find the hosts that may reach the databases of {{ __ovn_firewall_host }}
  ansible.builtin.set_fact:
    __ovn_firewall_access: "{{ __ovn_firewall_ports | northbound.ovn.plan('guarded_ports', groups, hostvars, __ovn_firewall_listed) }}"
  vars:
    __ovn_firewall_listed:
      clients: "{{ hostvars[__ovn_firewall_host].ovn_firewall_clients | default(ovn_firewall_clients) }}"
      sites: "{{ hostvars[__ovn_firewall_host].ovn_firewall_sites | default(ovn_firewall_sites) }}"

- name: Refuse the chassis of this run at the databases of {{ __ovn_firewall_host }}
  northbound.ovn.port_guard:
    ports: "{{ __ovn_firewall_guarded }}"
    refused: "{{ __ovn_firewall_access.refused }}"
  delegate_to: "{{ __ovn_firewall_host }}"
  register: __ovn_firewall_other_guard
  ignore_unreachable: true

- name: Show that the databases stay open to the chassis of this run
  ansible.builtin.debug:
    msg: >-
      {{ __ovn_firewall_host }} does not refuse the chassis of this run at its databases:
      {{ __ovn_firewall_other_guard.unsupported | default('it is unreachable', true) }}. Run this playbook for {{ __ovn_firewall_host }} as soon as you have
      corrected this.
  when: __ovn_firewall_other_guard.unsupported | default('unreachable') | length > 0
