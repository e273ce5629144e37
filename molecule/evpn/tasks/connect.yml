---
- name: Create the logical switch
  northbound.ovn.topology:
    document:
      logical_switches:
        - name: web
          ports:
            - {name: web-1, addresses: ["02:00:00:00:01:11 10.0.0.11"], options: {requested-chassis: h1}}
            - {name: web-2, addresses: ["02:00:00:00:01:12 10.0.0.12"]}

- name: Connect the workloads
  ansible.builtin.include_tasks: workloads.yml

- name: Deploy twice
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {playbook: deploy}
    - {playbook: deploy, changes: false}
  loop_control:
    loop_var: run

- name: Reach the machine from both chassis
  ansible.builtin.include_tasks: reach.yml

# The reply to the last ping follows the broadcasts through the tunnel and back.
- name: Check that no broadcast of a workload returns to it
  ansible.builtin.shell:
    cmd: |
      rm -f /tmp/lab-tcpdump.log
      ip netns exec web-2 tcpdump --immediate-mode -l -n -Q in -i web-2 ether src 02:00:00:00:01:12 2>/tmp/lab-tcpdump.log &
      until grep -qs 'listening on web-2' /tmp/lab-tcpdump.log; do kill -0 $! || exit; sleep 0.1; done
      ip netns exec web-2 ping -n -c 2 -W 1 10.0.0.77 >&2
      ip netns exec web-2 ping -n -c 1 -W 300 10.0.0.99 >&2
      status=$?
      kill $!
      wait
      exit $status
  register: lab_returned
  changed_when: false # it only sends packets
  failed_when: lab_returned.rc != 0 or lab_returned.stdout != ''
  delegate_to: h2

- name: Read the sessions and the VNI
  northbound.ovn.bgp_info:
  register: lab_bgp
  failed_when: >-
    lab_bgp.sessions | selectattr('established') | map(attribute='neighbor') | list != [lab_switch]
    or lab_bgp.vnis != [{'vni': 10, 'down': [], 'tunnels': [lab_switch], 'flooded': [lab_switch], 'announced': [lab_mac]}]
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, mac: "02:00:00:00:01:11"}
    - {host: h2, mac: "02:00:00:00:01:12"}
  vars:
    lab_switch: "{{ hostvars.t1.lab_phy_address }}"
    lab_mac: "{{ item.mac }}"
