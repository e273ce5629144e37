---
# sshd rejects connections until systemd has created its directory.
- name: Wait for sshd
  ansible.builtin.wait_for_connection:
    sleep: 1
    timeout: 3600 # a virtual machine without KVM boots for minutes, and gives way to all other processes

- name: Wait for systemd
  ansible.builtin.raw: systemctl is-system-running --wait
  register: lab_boot
  changed_when: false # it only waits
  failed_when: lab_boot.stdout | trim not in ['running', 'degraded']
  retries: 20
  delay: 1
  until: lab_boot is not failed
