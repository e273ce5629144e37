---
- name: Start or stop the daemons
  northbound.ovn.internal_scratch_site:
    directory: "{{ ovn_scratch_dir }}"
    state: "{{ ovn_scratch_state }}"
    ends_with: "{{ omit if ovn_scratch_keep_running | bool else lookup('ansible.builtin.vars', '__ovn_scratch_playbook') }}"
  register: __ovn_scratch_site

- name: Connect later tasks and playbooks to the scratch site
  ansible.builtin.set_fact:
    "{{ item.key }}": "{{ item.value }}"
  loop: "{{ __ovn_scratch_site.variables | dict2items if ovn_scratch_state == 'present' else [] }}"
  loop_control:
    label: "{{ item.key }}"
