---
# Since OVN 26.03.2, ovn-northd removes the VLAN tag of a port if tag_request does not contain it. Programs such as OpenStack write only the tag.
- name: Find ports whose VLAN tag was not requested
  northbound.ovn.nb_info:
    tables:
      Logical_Switch_Port:
        conditions: [[tag, "!=", null], [tag_request, "==", null]]
        columns: [name, tag]
  register: __ovn_tagged

- name: Check that ovn-northd will keep all VLAN tags
  ansible.builtin.assert:
    that: __ovn_tagged.tables.Logical_Switch_Port | length == 0 or ovn_upgrade_request_tags | default(false) | bool
    fail_msg: >-
      Nothing was changed. Since release 26.03.2, OVN removes VLAN tags that tag_request does not contain, as on
      {{ __ovn_tagged.tables.Logical_Switch_Port | map(attribute='name') | sort | map('to_json') | join(', ') }}. To keep them, run the upgrade with
      -e ovn_upgrade_request_tags=true, which copies the tag of each of these ports to tag_request.
    quiet: true

- name: Request the present VLAN tags
  northbound.ovn.logical_switch_port:
    uuid: "{{ item._uuid }}"
    tag_request: "{{ item.tag }}"
    accept_warnings: "{{ ovn_accept_warnings | default([]) }}"
  loop: "{{ __ovn_tagged.tables.Logical_Switch_Port }}"
  loop_control:
    label: "{{ item.name | to_json }}"
