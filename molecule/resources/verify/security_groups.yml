---
# A port in a security group exchanges only the packets that a rule allows, their replies, and DHCP.
- name: Apply the security groups
  northbound.ovn.topology: &groups
    owner: lab-groups
    prune: true
    wait: hv
    document: "{{ lab_groups | northbound.ovn.security_groups }}"
  vars:
    lab_groups:
      web-clients: {ports: [web-1], rules: [{direction: egress, protocol: tcp, ports: [80], to: {group: servers}}]}
      servers: {ports: [db-1], rules: [{direction: ingress, protocol: tcp, ports: [80], from: {group: web-clients}}]}
      closed: {ports: [web-3]}

- name: Check which connections succeed
  ansible.builtin.command: ip netns exec {{ item.from }} python3 /opt/lab/ask.py {{ item.to }} {{ item.port }}
  register: lab_answer
  until: lab_answer is succeeded or not item.passes
  retries: 60
  delay: 1
  changed_when: false # a connection changes nothing
  failed_when: (lab_answer is succeeded) != item.passes
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, from: web-1, to: 10.2.0.11, port: 80, passes: true}
    - {host: h1, from: web-1, to: 10.2.0.11, port: 81, passes: false}
    - {host: h1, from: web-1, to: 10.1.0.12, port: 80, passes: false}
    - {host: h2, from: web-2, to: 10.2.0.11, port: 80, passes: false}
    - {host: h2, from: db-1, to: 10.1.0.12, port: 80, passes: false}

- name: Request a lease for a port whose group has no rules
  ansible.builtin.command: ip netns exec web-3 udhcpc -i web-3 -f -q -n -t 5 -T 1 -s /opt/lab/lease.sh
  changed_when: false # a lease changes only the workload
  delegate_to: h2

- name: Check that this port sends no other packet
  ansible.builtin.command: ip netns exec web-3 ping -n -c 3 -i 0.2 -W 1 10.1.0.11
  register: lab_ping
  changed_when: false # a ping changes nothing
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h2

- name: Remove the security groups
  northbound.ovn.topology: *groups
  vars: {lab_groups: {}}

- name: Check that connections succeed again
  ansible.builtin.command: ip netns exec web-2 python3 /opt/lab/ask.py 10.2.0.11 80
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false # a connection changes nothing
  delegate_to: h2
