---
# One host at a time, and the active daemon last: a standby one then takes over. A daemon that does not respond restarts with the standby ones.
- name: Read the status of {{ ovn_daemon.name }}
  northbound.ovn.internal_daemon_info:
  register: __ovn_daemon_before

- name: Restart {{ ovn_daemon.name }}
  ansible.builtin.systemd_service: &restarted
    name: "{{ ovn_daemon.name }}"
    state: restarted
    daemon_reload: true
  throttle: 1
  when: not __ovn_daemon_active

- name: Restart the active {{ ovn_daemon.name }}
  ansible.builtin.systemd_service: *restarted
  when: __ovn_daemon_active
