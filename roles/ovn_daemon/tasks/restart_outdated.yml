---
- name: Show the reason for the restart of {{ ovn_daemon.name }}
  northbound.ovn.internal_answer:
    lines:
      - "{{ inventory_hostname }}: {{ ovn_daemon.name }} restarts, since {{ __ovn_daemon_started.outdated[ovn_daemon.name] }}"

- name: Restart {{ ovn_daemon.name }}
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restart.yml"
