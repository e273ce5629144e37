---
- name: Read the tunnels and the IPsec policies
  ansible.builtin.command:
    cmd: "{{ item }}"
  loop:
    - >-
      ovs-vsctl --timeout=10 --format=json -- --columns=external_ids list Open_vSwitch -- --columns=name,external_ids list Port
      -- --columns=name,type,options list Interface
    - ip -oneline xfrm policy list {{ __ovn_ipsec_block }}
  register: __ovn_ipsec_host
  check_mode: false
  changed_when: false # it only reads
  failed_when: false # a new chassis has no Open vSwitch
  no_log: true # the tunnels of other programs can have pre-shared keys

- name: Plan the policy that blocks unencrypted tunnel packets
  northbound.ovn.internal_plan:
    name: ipsec_policy
    given:
      switch: "{{ __ovn_ipsec_host.results[0] }}"
      policies: "{{ __ovn_ipsec_host.results[1].stdout_lines | default([]) }}"
      planned_types: "{{ __ovn_ipsec_planned_types | default([]) }}"
      has_evpn: "{{ ovn_bgp_evpn | default({}) is truthy and ovn_bgp_state | default('present') == 'present' }}"
      vteps: "{{ groups['ovn_vtep'] | default([]) }}"
    refusal: IPsec was not changed.
  register: __ovn_ipsec_policy
