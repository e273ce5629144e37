---
# The package sources get an update of OVN and Open vSwitch. Neither apt nor the installation of the test programs touches the running daemons. Only the
# upgrade playbook installs the update.
- name: Leave only a package source with the update
  ansible.builtin.script: ../files/offer_update.sh
  changed_when: false # this prepares the lab, the deployment stays the same

- name: Remove the test programs, which older sites lack
  ansible.builtin.command: dpkg --purge ovn-host openvswitch-switch
  changed_when: false # this prepares the lab, the deployment stays the same
  when: inventory_hostname == 'c1'

- name: Create a switch for two workloads
  when: inventory_hostname == 'c1'
  block:
    - name: Create the switch
      northbound.ovn.logical_switch:
        name: updates

    - name: Create the ports
      northbound.ovn.logical_switch_port:
        switch: updates
        name: update-{{ item }}
        addresses: ["02:00:00:00:08:0{{ item }} 10.8.0.{{ item }}"]
        wait: hv
      loop: [1, 2]

- name: Connect the workload
  ansible.builtin.include_tasks: ../../resources/tasks/workload.yml
  vars:
    lab_number: "{{ inventory_hostname | last }}"
    workload:
      host: "{{ inventory_hostname }}"
      name: update-{{ lab_number }}
      mac: 02:00:00:00:08:0{{ lab_number }}
      address: 10.8.0.{{ lab_number }}/24
      gateway: 10.8.0.254
  when: inventory_hostname in groups['ovn_chassis']

- name: Start pings between the workloads
  ansible.builtin.shell:
    cmd: |
      set -e
      ip netns exec update-1 ping -c 1 -w 60 10.8.0.2
      systemd-run --collect --unit=lab-update-pings --property=KillSignal=SIGINT --property=StandardOutput=truncate:/tmp/lab-update-pings \
        ip netns exec update-1 ping -D -n -i 0.05 -w 1800 10.8.0.2
  changed_when: false # this prepares the lab, the deployment stays the same
  when: inventory_hostname == 'h1'

- name: Record the daemons and the version of OVN
  ansible.builtin.shell: &daemons
    cmd: grep -s . /run/ovn/*.pid /run/openvswitch/*.pid; dpkg-query --show ovn-common openvswitch-common
  register: lab_daemons
  changed_when: false # it only reads

- name: Patch all hosts at once
  ansible.builtin.apt:
    upgrade: dist
  register: lab_patched
  failed_when: lab_patched is failed or 'kept back' not in lab_patched.stdout

- name: Install the test programs
  when: inventory_hostname == 'c1'
  block:
    - name: Check that deploy continues if the sources lack the installed version
      ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy, options: [--limit=c1], says: "c1: tests on this host only simulate packets.* run northbound.ovn.upgrade"}

    - name: Offer the installed version too
      ansible.builtin.shell: cd /srv/update && cat installed.list >>Packages && apt-get update -q
      changed_when: false # this prepares the lab, the deployment stays the same

    - name: Install the test programs with the role
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_northd
        tasks_from: install

- name: Stop the pings, and check that none was lost
  ansible.builtin.shell: end=$(date +%s.%N); systemctl stop lab-update-pings && python3 /opt/lab/streams.py $end /tmp/lab-update-pings
  register: lab_pings
  changed_when: false # it only reads
  failed_when: (lab_pings.stdout | from_json).packets.lost > 0 or (lab_pings.stdout | from_json).packets.still > 5
  when: inventory_hostname == 'h1'

- name: Check that no daemon has restarted or started, and that OVN has its version
  ansible.builtin.shell: *daemons
  register: lab_daemons_now
  changed_when: false # it only reads
  failed_when: lab_daemons_now.stdout != lab_daemons.stdout

- name: Install the update with the playbook
  when: inventory_hostname == 'c1'
  block:
    - name: Check that health reports the update, and that upgrade installs it
      ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
      loop:
        - {playbook: health, says: 'c1, h1, h2: updates are available.*\+lab'}
        - {playbook: upgrade, says: All hosts run OVN, changes: true}
      loop_control:
        loop_var: run

    - name: Send real packets in the sandbox
      northbound.ovn.reachability:
        answer_by: packets
        expectations: [{from: {ports: [update-1]}, to: {ports: [update-2]}, expect: allow}]

    - name: Check that the test programs do not run, and would not start at boot
      ansible.builtin.shell: "! systemctl is-enabled openvswitch-switch ovn-host && ! pidof ovs-vswitchd ovn-controller"
      changed_when: false # it only reads

- name: Check that all packages have the update, and are on hold again
  ansible.builtin.command:
    argv: [dpkg-query, --show, '--showformat=${db:Status-Abbrev}${Version}\n', ovn-common, ovn-host, openvswitch-switch, python3-openvswitch]
  register: lab_updated
  changed_when: false # it only reads
  failed_when: lab_updated.stdout_lines | select('match', 'hi .*[+]lab$') | length != 4

- name: Add the other package sources again
  ansible.builtin.shell: cat /srv/update/sources.list >>/etc/apt/sources.list
  changed_when: false # this prepares the lab, the deployment stays the same
