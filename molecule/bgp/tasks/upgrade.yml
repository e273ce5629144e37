---
# The gateways announce their networks while they are upgraded from OVN 25.03 to sid's release. There, chassis can learn routes with access control.
- name: Offer OVN from Debian sid
  ansible.builtin.include_tasks: ../../resources/tasks/offer.yml
  vars: {offer: sid}

# The userspace datapath pauses twice, for ovsdb-server and for ovs-vswitchd. BFD does not always recover in between.
- name: Upgrade the gateways
  ansible.builtin.include_tasks: event.yml
  vars:
    event: {name: upgrade, run: {playbook: upgrade, says: "All hosts run OVN {{ lab_sid_release }}"}, still: 10}

# The pings only show a stopped ovn-controller if the workload happens to repeat its neighbor discovery.
- name: Check that ovn-controller ran until Open vSwitch had restarted
  ansible.builtin.shell:
    cmd: |
      stopped=$(systemctl show --value --property=ActiveExitTimestampMonotonic ovn-controller)
      test "$stopped" -gt "$(systemctl show --value --property=ActiveEnterTimestampMonotonic ovs-vswitchd)"
  changed_when: false # it only reads
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_chassis'] }}"

- name: Deploy with learned routes and access control
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run: {playbook: deploy, options: ["--extra-vars={{ lab_learning | to_json }}"], changes: true}
    lab_learning: {ovn_bgp_routers: {edge: "{{ ovn_bgp_routers.edge | combine({'learn': true}) }}"}}

- name: Delete the routes that the router has learned so far
  ansible.builtin.command: ovn-sbctl --all destroy Learned_Route
  changed_when: true

- name: Restart ovn-controller, which learns them again
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: restarted
  delegate_to: h1

- name: Check the learned routes
  ansible.builtin.include_tasks: learned.yml
