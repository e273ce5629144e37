---
- name: Show why database servers restart
  northbound.ovn.internal_answer:
    lines:
      - >-
        {{ inventory_hostname }}: {{ item.unit }} restarts, since
        {{ __ovn_databases_running.outdated[item.unit] | default('it does not respond or cannot write') }}.
  loop: "{{ __ovn_databases_databases }}"
  loop_control:
    label: "{{ item.unit }}"
  when: inventory_hostname in __ovn_databases_plan.restart_first[item.name] + __ovn_databases_plan.restart_last[item.name]

# One host at a time, and leaders last: systemd reports a server as started when it is in its cluster again.
- name: Restart the database followers
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: restarted
    daemon_reload: true
  throttle: 1
  loop: "{{ __ovn_databases_databases }}"
  loop_control:
    label: "{{ item.unit }}"
  when: inventory_hostname in __ovn_databases_plan.restart_first[item.name]

- name: Restart the database leaders
  ansible.builtin.systemd_service:
    name: "{{ item.unit }}"
    state: restarted
    daemon_reload: true
  throttle: 1
  loop: "{{ __ovn_databases_databases }}"
  loop_control:
    label: "{{ item.unit }}"
  when: inventory_hostname in __ovn_databases_plan.restart_last[item.name]
