---
# In the upgrade from OVN 25.03 to the next LTS release, the chassis come first. STT tunnels prevent it. Open vSwitch restarts in a separate
# run.
- name: Offer OVN from Debian sid
  ansible.builtin.include_tasks: ../../resources/tasks/offer.yml
  vars: {offer: sid}

- name: Enable STT tunnels on a chassis
  northbound.ovn.chassis:
    encap_types: [geneve, stt]
  changed_when: false
  delegate_to: h2

- name: Check that an upgrade with STT tunnels is rejected
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, refuses: "h2: newer releases of OVN have no STT tunnels. Change to Geneve first, with northbound.ovn.migrate_encap"}

- name: Disable the STT tunnels
  northbound.ovn.chassis:
    encap_types: [geneve]
  changed_when: false
  delegate_to: h2

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Upgrade without a restart of Open vSwitch
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, options: [--extra-vars=ovn_upgrade_openvswitch=false], says: "Restart these to use their new release:"}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    # In user space, packets wait while ovs-vswitchd connects to ovsdb-server again. None may be lost.
    streams: {what: upgrade from 25.03 to sid, packets: {lost: 0, still: 5}, conversation: {still: 5}}

- name: Start the streams again
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Restart Open vSwitch
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: upgrade, says: "All hosts run OVN {{ lab_sid_release }}"}

- name: Evaluate the streams again
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: restart Open vSwitch in user space, packets: {lost: 400, still: 10}, conversation: {still: 15}}

- name: Upgrade again
  ansible.builtin.include_tasks: again.yml
  vars: {release: "{{ lab_sid_release }}"}

- name: Check that a deployment changes nothing
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: deploy, changes: false}
