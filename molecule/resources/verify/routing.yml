---
# The router forwards packets between two switches, and none when it is disabled.
- name: Ping from one switch to the other
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 2 10.2.0.11
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h1

- name: Check that a router forwarded the packets
  ansible.builtin.assert:
    that: "'ttl=63' in lab_ping.stdout"

- name: Disable the router
  northbound.ovn.logical_router:
    name: edge
    enabled: false
    wait: hv

- name: Check that no packet reaches the other switch
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.2.0.11
  register: lab_ping
  changed_when: false
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h1

- name: Enable the router
  northbound.ovn.logical_router:
    name: edge
    enabled: true
    wait: hv

- name: Check that packets arrive again
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.2.0.11
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false
  delegate_to: h1
