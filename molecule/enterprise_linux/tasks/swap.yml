---
# The packages of OVN and Open vSwitch change their names. The scriptlets of the old ones would stop and disable the daemons, and those of the new ones would
# disable them. Open vSwitch restarts in a separate run.
- name: Leave a transaction as a power failure does, with the old packages and one new package
  ansible.builtin.shell: cd /srv/nfv && rpm --install --replacefiles --noscripts */ovn{{ lab_sid_release }}-[0-9]*.rpm
  changed_when: true
  delegate_to: h2

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Upgrade without a restart of Open vSwitch
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: upgrade
      options: "{{ lab_new + ['--extra-vars=ovn_upgrade_openvswitch=false'] }}"
      says: "All hosts run OVN {{ lab_sid_release }}.* Restart these to use their new release: ovs-vswitchd on h1, .*ovs-vswitchd on h2"

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: upgrade on Enterprise Linux, packets: {lost: 0, still: 5}, conversation: {still: 5}}

- name: Start the streams again
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Restart Open vSwitch
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, options: "{{ lab_new }}", says: "All hosts run OVN {{ lab_sid_release }}", changes: true}

- name: Evaluate the streams again
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: restart Open vSwitch on Enterprise Linux, packets: {lost: 400, still: 10}, conversation: {still: 15}}

- name: Check that the old packages are gone, the units are enabled, the daemons have their user, and the scriptlet of the dependency has run
  ansible.builtin.shell:
    cmd: |
      set -ex
      [ -z "$(rpm --query --all 'ovn25*' '*openvswitch3.5')" ]
      for unit in openvswitch ovn-controller {{ 'ovn-northd' if item in groups['ovn_central'] else '' }}; do systemctl is-enabled $unit; done
      [ "$(ps -o user:20= -p "$(cat /run/ovn/ovn-controller.pid)")" = openvswitch ]
      [ -e /var/lib/new-dependency.configured ]
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: [h1, h2]

# The new ovn-northd writes nothing with the old schemas.
- name: Check that a change reaches all chassis
  northbound.ovn.logical_switch:
    name: after-upgrade
    wait: hv
