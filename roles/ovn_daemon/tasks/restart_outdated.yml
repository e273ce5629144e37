---
- name: Show the reason for the restart of {{ ovn_daemon.name }}
  ansible.builtin.debug:
    msg: "{{ ovn_daemon.name }} restarts, since {{ __ovn_daemon_started.outdated[ovn_daemon.name] }}"

- name: Restart {{ ovn_daemon.name }}
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/restart.yml"
