---
# Applies the networks to a scratch site on this machine, tests them with real packets, and draws them. It needs OVN's packages, but no access to the site.
#
#   ansible-playbook test.yml
- name: Replace the central hosts with a scratch site
  hosts: ovn_central
  gather_facts: false
  pre_tasks:
    - name: Stay on this machine
      ansible.builtin.set_fact: {ansible_connection: local, ansible_become: false, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  roles:
    - {role: northbound.ovn.ovn_scratch, ovn_scratch_keep_running: false}

- name: List the changes since the last run, and test the expectations
  ansible.builtin.import_playbook: northbound.ovn.apply
  vars: {ovn_apply_answer_by: packets}

- name: Draw the networks
  ansible.builtin.import_playbook: northbound.ovn.overview
  vars: {ovn_overview_html: overview.html}
