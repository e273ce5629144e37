---
# Both chassis lose their IPsec daemons, and h2 boots without them.
- name: Stop the IPsec daemons, also for the next boot
  ansible.builtin.systemd_service:
    name: openvswitch-ipsec
    state: stopped
    enabled: false
  loop: [h1, h2]
  delegate_to: "{{ item }}"

- name: Reboot h2
  ansible.builtin.reboot:
    reboot_timeout: 3600 # a virtual machine without KVM boots for minutes
    test_command: ovn-appctl -t ovn-controller connection-status | grep -x connected
  delegate_to: h2

- name: Connect the workload of h2 again
  ansible.builtin.include_tasks: workload.yml
  vars:
    workload: {host: h2, name: web-2, mac: "02:00:00:00:01:12", address: 10.1.0.12/24, gateway: 10.1.0.1}
