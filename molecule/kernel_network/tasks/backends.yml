---
- name: Wait until the health checks have found all backends online
  ansible.builtin.command: ovn-sbctl --bare --columns=status list Service_Monitor
  register: lab_monitors
  until: lab_monitors.stdout.split() | unique == ['online']
  retries: 100
  delay: 3
  changed_when: false # it only reads
  delegate_to: c1
  run_once: true
