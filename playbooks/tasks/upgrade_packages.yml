---
# Installs the offered packages of `__ovn_releases`, and restarts no daemon that forwards packets. `__ovn_installed` has the results for Open vSwitch and OVN.
- name: Install the packages, and keep them on hold
  block:
    - name: Install the packages with the package manager of the host
      ansible.builtin.include_tasks: upgrade_{{ __ovn_releases.manager | basename }}.yml
  always:
    - name: Restore the hold on the packages
      northbound.ovn.internal_packages:
        step: hold

# ovs-vswitchd of Open vSwitch 4 requires a socket unit, which systemd cannot start while ovsdb-server runs: a crashed ovs-vswitchd would stay down.
# The job mode keeps ovs-vswitchd running. In the userspace datapath, packets wait until it has reconnected.
- name: Start the ovsdb-server socket
  ansible.builtin.shell:
    cmd: |
      set -e
      [ "$(systemctl show --property=LoadState --value ovsdb-server.socket)" = loaded ] || exit 0 # older releases have no socket
      if systemctl --quiet is-active ovs-vswitchd.service ovsdb-server.service && ! systemctl --quiet is-active ovsdb-server.socket; then
        systemctl --job-mode=ignore-dependencies stop ovsdb-server.service
        systemctl start ovsdb-server.socket
        systemctl --job-mode=ignore-dependencies start ovsdb-server.service
        echo started
      fi
  register: __ovn_socket
  changed_when: __ovn_socket.stdout == 'started'
