---
- name: Start or stop {{ ovn_daemon.name }}
  northbound.ovn.internal_installation:
    list: "{{ ovn_daemon.list }}"
    steps: [daemons, services]
  register: __ovn_daemon_started

# The tags of the caller do not reach included tasks.
- name: Restart an outdated {{ ovn_daemon.name }}
  ansible.builtin.include_tasks:
    file: restart_outdated.yml
    apply:
      tags: [always]
  when: ovn_daemon.name in __ovn_daemon_started.outdated

- name: Compare the running daemons with the settings of systemd
  northbound.ovn.internal_daemon_info:
  register: __ovn_daemon_found

- name: Show settings that take effect when a daemon restarts
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}:
        {{ item.key }} runs with {{ item.value.running | join(' ') or 'its defaults' }}. {{ item.value.configured | join(' ') or 'The defaults' }} will take
        effect when it restarts. For databases and ovn-northd, northbound.ovn.rolling_restart restarts one host at a time.
  loop: "{{ __ovn_daemon_found.waiting | dict2items | rejectattr('key', 'in', __ovn_daemon_started.outdated) }}"
  loop_control:
    label: "{{ item.key }}"
