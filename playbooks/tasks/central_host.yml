---
# Registers __ovn_choice. In later plays, vars/central_host.yml has the chosen host.
- name: Find the reachable central hosts
  ansible.builtin.import_tasks: ping.yml

- name: Select the first reachable central host
  northbound.ovn.internal_plan:
    name: central_host
    reported: {pings: __ovn_ping}
  register: __ovn_choice
  run_once: true
