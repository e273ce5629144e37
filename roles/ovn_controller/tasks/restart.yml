---
- name: Keep the flows during the restart of ovn-controller
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/keep_flows.yml"

- name: Restart ovn-controller
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: restarted
    daemon_reload: true
