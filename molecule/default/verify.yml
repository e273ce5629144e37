---
- name: Run the common checks
  ansible.builtin.import_playbook: ../resources/playbooks/verify.yml

- name: Deploy a single chassis
  ansible.builtin.import_playbook: limit.yml

- name: Check STT tunnels
  ansible.builtin.import_playbook: ../resources/playbooks/stt.yml

# Last, because it removes OVN.
- name: Check the daily operations
  ansible.builtin.import_playbook: operations.yml
