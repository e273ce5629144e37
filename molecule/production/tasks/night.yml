---
- name: Set whether unattended upgrades include OVN
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_packages
  vars: {ovn_hold_packages: "{{ lab_hold }}", __ovn_packages_names: []}

# dpkg believes that older versions are installed, so that apt offers newer ones.
- name: Simulate the unattended upgrades of OVN
  ansible.builtin.shell:
    executable: /bin/bash
    cmd: |
      set -eo pipefail
      apt-get update -q >/dev/null
      cp -p /var/lib/dpkg/status /root/dpkg-status
      trap 'cp -p /root/dpkg-status /var/lib/dpkg/status' EXIT
      sed -i '/^Package: \(ovn-\|openvswitch\|python3-openvswitch\)/,/^$/{s/^Version: .*/&~/;/^\(Depends\|Recommends\):/s/ (= [^)]*)//g}' /var/lib/dpkg/status
      unattended-upgrades --dry-run --debug 2>&1
      apt-get --simulate install ovn-common ovn-host
  register: lab_night
  changed_when: false
  failed_when: >-
    lab_night.stdout is not search('Inst ovn-host')
    or lab_night.stdout is search('Packages that will be upgraded: .*ovn-host') == lab_hold
    or lab_night.stdout is search('skipping blacklisted package o') != lab_hold

- name: Remove a package of the roles
  ansible.builtin.command: dpkg --remove --force-depends python3-netaddr
  changed_when: false

- name: Replace the program of ovn-controller, as an upgrade does
  ansible.builtin.shell:
    cmd: cp -p /usr/bin/ovn-controller /usr/bin/ovn-controller.new && mv /usr/bin/ovn-controller.new /usr/bin/ovn-controller && cat /run/ovn/ovn-controller.pid
  register: lab_old
  changed_when: false

- name: Install the package as the roles do
  ansible.builtin.include_role:
    name: northbound.ovn.ovn_packages
  vars: {ovn_hold_packages: "{{ lab_hold }}", __ovn_packages_names: [python3-netaddr]}

- name: Check that this restarted nothing
  ansible.builtin.command: cat /run/ovn/ovn-controller.pid
  register: lab_new
  changed_when: false
  failed_when: lab_new.stdout != lab_old.stdout

- name: Install a package by hand, which starts needrestart, and check whether that restarted ovn-controller
  ansible.builtin.shell:
    cmd: |
      set -e
      DEBIAN_FRONTEND=noninteractive apt-get install --reinstall -y python3-netaddr
      timeout 300 sh -c 'while systemctl list-jobs --no-legend | grep -q ovn-; do sleep 0.1; done'
      [ "$(cat /run/ovn/ovn-controller.pid)" {{ lab_hold | ternary('=', '!=') }} {{ lab_old.stdout }} ]
  changed_when: false
