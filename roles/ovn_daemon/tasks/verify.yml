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

# A pause may be intended, so the role does not end it.
- name: Verify the state of {{ ovn_daemon.name }}
  ansible.builtin.assert:
    that: __ovn_daemon_status.stdout is search('active|standby')
    fail_msg: "{{ ovn_daemon.name }} on {{ inventory_hostname }} {{ __ovn_daemon_paused if 'paused' in __ovn_daemon_answer else __ovn_daemon_other }}"
    quiet: true
  vars:
    __ovn_daemon_answer: "{{ __ovn_daemon_status.stdout | default('', true) }}{{ __ovn_daemon_status.stderr | default('', true) }}"
    __ovn_daemon_paused: "is paused. To resume it, run there: ovn-appctl -t {{ ovn_daemon.name }} resume"
    __ovn_daemon_other: >-
      is neither active nor standby, but reports '{{ __ovn_daemon_answer }}'.
      Check /var/log/ovn/{{ ovn_daemon.name }}.log, and that the host reaches the databases that `systemctl cat {{ ovn_daemon.name }}` shows.
