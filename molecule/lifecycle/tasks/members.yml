---
# Checks that the hosts `members` have members of both databases and no other host has one, that each member knows exactly these members, and that
# ovn-northd and every chassis connect only to them. `down` lists hosts that are not running.
- name: Read the members that every host knows
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -o pipefail
      if [ -S /run/openvswitch/db.sock ]; then ovs-vsctl get Open_vSwitch . external_ids:ovn-remote | tr -d '"'; exit; fi
      for database in nb:OVN_Northbound sb:OVN_Southbound; do
        ovs-appctl -T 10 -t /run/ovn/ovn${database%:*}_db.ctl cluster/status ${database#*:} | sed -n 's/^    .* at \([^)]*\)).*/\1/p' | sort
      done
      tr '\0' '\n' < /proc/$(cat /run/ovn/ovn-northd.pid)/cmdline | sed -n 's/^--ovn.b-db=//p'
  register: lab_known
  changed_when: false
  failed_when: false
  delegate_to: "{{ item }}"
  loop: "{{ groups['lab'] | difference(down | default([])) }}"

- name: Check that every host knows the expected members
  ansible.builtin.assert:
    that: item.stdout_lines == lab_expected
    fail_msg: "{{ item.item }} knows {{ item.stdout_lines }}, but should know {{ lab_expected }}"
    quiet: true
  loop: "{{ lab_known.results }}"
  loop_control:
    label: "{{ item.item }}"
  vars:
    lab_ssl: "{{ addresses | default(members | map('extract', hostvars, 'ovn_address')) | map('regex_replace', '^', 'ssl:') }}"
    lab_to: {northbound: ":6641", southbound: ":16642", chassis: ":6642"}
    lab_expected: >-
      {{ [lab_ssl | map('regex_replace', '$', ':6642') | join(',')] if item.item in groups['ovn_chassis'] else
         ((lab_ssl | map('regex_replace', '$', ':6643') | sort) + (lab_ssl | map('regex_replace', '$', ':6644') | sort)
          + [lab_ssl | map('regex_replace', '$', ':6641') | join(','), lab_ssl | map('regex_replace', '$', ':16642') | join(',')]
          if item.item in members else []) }}
