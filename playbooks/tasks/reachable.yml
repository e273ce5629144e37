---
# Sets __ovn_reachable to the hosts of the play that respond.
- name: Select a central host
  ansible.builtin.import_tasks: central_host.yml

- name: List the reachable central hosts
  ansible.builtin.set_fact:
    __ovn_reachable: "{{ __ovn_choice.responding }}"
  run_once: true
