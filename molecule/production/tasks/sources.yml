---
# What the roles do with package sources as production hosts have them. The deployment itself began without package lists.
- name: Verify the package sources
  when: inventory_hostname == 'h2'
  vars:
    __ovn_packages_names: [python3-netaddr]
  block:
    # A mirror of this host's own offers a version, and then removes it.
    - name: Remove a package, and offer a version that the mirror no longer has
      ansible.builtin.shell:
        cmd: |
          set -e
          dpkg --remove --force-depends python3-netaddr
          mkdir -p /srv/mirror
          cd /srv/mirror
          printf '%s\n' 'Package: python3-netaddr' 'Version: 99' 'Architecture: all' 'Maintainer: lab' 'Description: lab' \
            'Filename: ./gone.deb' 'Size: 1' SHA256:\ {{ '0' * 64 }} > Packages
          systemd-run --unit=lab-mirror python3 -m http.server 8000 --bind 127.0.0.1 --directory /srv/mirror
          timeout 300 sh -c "until ss --no-header --listening --tcp 'sport = 8000' | grep -q .; do sleep 0.1; done"
          echo 'deb [trusted=yes] http://127.0.0.1:8000 ./' > /etc/apt/sources.list.d/lab.list
          apt-get update -q
          : > Packages
      changed_when: false

    - name: Install the package in spite of outdated lists
      ansible.builtin.include_role: &install
        name: northbound.ovn.ovn_packages

    - name: Remove the package and the lists, and stop the mirror
      ansible.builtin.shell:
        cmd: |
          set -e
          dpkg --remove --force-depends python3-netaddr
          rm -rf /var/lib/apt/lists/*
          systemctl stop lab-mirror
      changed_when: false

    - name: Install the package from the other source
      ansible.builtin.include_role: *install

    - name: Check that the package was installed
      ansible.builtin.assert:
        that: __ovn_packages_installed is changed

    - name: Deploy, so that c1 refuses the address that h2 has since the check of the firewalls
      ansible.builtin.command: &deploy
        argv: "{{ lab_deploy + ['--limit=h2'] }}"
      changed_when: false # it prepares the next check
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Leave only the unreachable source, and a name server that does not reply
      ansible.builtin.shell:
        cmd: |
          set -e
          mv /etc/apt/sources.list /root/
          rm -rf /var/lib/apt/lists/*
          cp /etc/resolv.conf /root/
          echo nameserver 127.0.0.1 > /etc/resolv.conf
          systemd-run --unit=lab-silent python3 -c 'import socket, time; s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("127.0.0.1", 53)); time.sleep(9999)'
      changed_when: false

    - name: Deploy on this host without package sources
      ansible.builtin.command: *deploy
      register: lab_offline
      changed_when: false
      failed_when: lab_offline.rc != 0 or lab_offline.stdout is not search('h2 .* changed=0 ')
      environment: "{{ lab_output }}"
      delegate_to: localhost
      vars: *controller

    - name: Install a missing package without package sources
      block:
        - name: Remove the package
          ansible.builtin.command: dpkg --remove --force-depends python3-netaddr
          changed_when: false

        - name: Install the package
          ansible.builtin.include_role: *install
      rescue:
        - name: Check that the message names the remedy
          ansible.builtin.assert:
            that:
              - "'python3-netaddr: not installed' in ansible_failed_result.msg"
              - "'ovn_manage_packages: false' in ansible_failed_result.msg"

    - name: Restore the sources
      ansible.builtin.shell:
        cmd: |
          set -e
          systemctl stop lab-silent
          rm /etc/apt/sources.list.d/lab.list
          mv /root/sources.list /etc/apt/
          cat /root/resolv.conf > /etc/resolv.conf
      changed_when: false

    - name: Install the package again
      ansible.builtin.include_role: *install

    - name: Check that the package was missing
      ansible.builtin.assert:
        that: __ovn_packages_installed is changed
