---
- name: Wait for the BGP sessions
  northbound.ovn.bgp_info:
  register: __ovn_bgp_state
  until: __ovn_bgp_state.running and __ovn_bgp_state.sessions | rejectattr('established') | length == 0
  retries: 10
  delay: 1
  failed_when: not __ovn_bgp_state.running

- name: Show neighbors without a session
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}:
        {{ item.neighbor }}: no session yet{{ ' (' ~ item.reason ~ ')' if item.reason }}. Configure the neighbor; northbound.ovn.health shows the sessions.
  loop: "{{ __ovn_bgp_state.sessions | rejectattr('established') }}"
  loop_control:
    label: "{{ item.neighbor }}"
