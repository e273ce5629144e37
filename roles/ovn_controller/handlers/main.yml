---
# For tasks that change what the list of the role does not have.
- name: Reload systemd
  ansible.builtin.systemd_service:
    daemon_reload: true

- name: Restart ovn-controller
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/restart.yml"
