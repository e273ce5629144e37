---
- name: Wait for {{ ovn_daemon.name }}
  ansible.builtin.command: ovn-appctl --timeout=10 -t {{ ovn_daemon.name }} status
  register: __ovn_daemon_status
  changed_when: false # it only reads
  failed_when: false # the next task reports the reason
  check_mode: false
  until: __ovn_daemon_status.stdout is search('active|standby|paused')
  retries: 60
  delay: 1

# The pause may be intended, so the role does not end it.
- name: Verify that nobody has paused {{ ovn_daemon.name }}
  ansible.builtin.assert:
    that: __ovn_daemon_status.stdout is not search('paused')
    fail_msg: "{{ ovn_daemon.name }} on {{ inventory_hostname }} is paused. To resume it, run there: ovn-appctl -t {{ ovn_daemon.name }} resume"
    quiet: true

- name: Verify the state of {{ ovn_daemon.name }}
  ansible.builtin.assert:
    that: __ovn_daemon_status.stdout is search('active|standby')
    fail_msg: >-
      {{ ovn_daemon.name }} on {{ inventory_hostname }} is neither active nor standby, but reports
      '{{ __ovn_daemon_status.stdout | default('', true) }}{{ __ovn_daemon_status.stderr | default('', true) }}'.
      Check /var/log/ovn/{{ ovn_daemon.name }}.log, and that the host reaches the databases that `systemctl cat {{ ovn_daemon.name }}` shows.
    quiet: true
