---
# Later plays with any_errors_fatal must exclude these hosts. Ansible ends a playbook only if all hosts of a play fail in that same play.
- name: Exclude unreachable hosts from the next steps
  ansible.builtin.add_host:
    name: "{{ item }}"
    groups: ovn_unreachable
  loop: "{{ ansible_play_hosts_all | difference(ansible_play_hosts) }}"
  changed_when: false # only this run has the group
  tags: [always]
