---
- name: Create the pvenetcommit drop-in directory
  ansible.builtin.file:
    path: "{{ __ovn_controller_proxmox_drop_in | dirname }}"
    state: directory
    mode: "0755"

- name: Write the drop-in that keeps the Open vSwitch database
  ansible.builtin.copy:
    dest: "{{ __ovn_controller_proxmox_drop_in }}"
    content: "{{ __ovn_controller_proxmox_text }}"
    mode: "0644"
  notify: Reload systemd
