---
- name: Remove the preset that keeps units disabled
  ansible.builtin.file:
    path: /run/systemd/system-preset/00-northbound-ovn.preset
    state: absent
