---
- name: Verify that the relay is connected to the Southbound
  ansible.builtin.command:
    argv: [ovsdb-client, --timeout=30, wait, "unix:{{ __ovn_relay_socket }}", OVN_Southbound, connected]
  register: __ovn_relay_connected
  changed_when: false # it only waits
  failed_when: false # the next task reports the reason

- name: Check the connection of the relay
  ansible.builtin.assert:
    that: __ovn_relay_connected.rc == 0
    fail_msg: >-
      The relay does not reach the Southbound at {{ ovn_relay_sb_remotes | join(', ') }}. Check /var/log/ovn/ovsdb-server-sb-relay.log, and that a firewall
      admits this host to port 16642. To add a new relay to the port filter, run the ovn_firewall role on the ovn_central hosts.
    quiet: true
