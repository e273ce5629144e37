---
# Units that are enabled stay so. Disabling the new ones afterwards would leave them enabled after an interrupted run.
- name: Keep new units of a chassis disabled
  ansible.builtin.copy:
    src: 00-northbound-ovn.preset
    dest: /run/systemd/system-preset/
    mode: "0644"
  when: not ansible_check_mode
