---
# Ansible runs each task in a child process, so the parent is ansible-playbook.
__ovn_scratch_playbook: "{{ lookup('ansible.builtin.file', '/proc/self/stat').rpartition(')')[2].split()[1] }}"
