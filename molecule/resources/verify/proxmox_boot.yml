---
# At each boot, pvenetcommit.service of Proxmox VE removes the database of Open vSwitch before that starts. The stand-in has the same command.
- name: Install a stand-in for pvenetcommit.service
  ansible.builtin.copy:
    dest: /usr/lib/systemd/system/pvenetcommit.service
    content: |
      [Service]
      Type=oneshot
      ExecStartPre=-/bin/rm -f /etc/openvswitch/conf.db
      ExecStart=touch /run/lab-network-committed
    mode: "0644"

- name: Deploy the chassis
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_controller

- name: Check that the unit does its other work, and that the chassis keeps its database
  ansible.builtin.shell:
    cmd: |
      set -e
      systemctl start pvenetcommit
      rm /run/lab-network-committed
      systemctl restart openvswitch-switch
      ovs-vsctl get Open_vSwitch . external_ids:ovn-remote
      ovs-vsctl br-exists br-int
  changed_when: true
