---
# The leaders of both databases are killed. Packets still pass, and the modules work with the remaining members.
- name: Ensure that the test port does not exist
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-failover
    state: absent

- name: Read the role of every member
  ansible.builtin.command:
    argv: [ovn-appctl, -t, "/var/run/ovn/ovn{{ item[1].socket }}_db.ctl", cluster/status, "{{ item[1].database }}"]
  register: lab_status
  changed_when: false
  loop: "{{ groups['ovn_central'] | product(lab_databases) }}"
  loop_control:
    label: "{{ item[0] }} {{ item[1].socket }}"
  delegate_to: "{{ item[0] }}"

- name: Record the leaders
  ansible.builtin.set_fact:
    lab_leaders: "{{ lab_status.results | selectattr('stdout', 'search', 'Role: leader') | map(attribute='item') }}"

- name: Check that each database has a leader
  ansible.builtin.assert:
    that: lab_leaders | map(attribute=1) | map(attribute='socket') | sort == ['nb', 'sb']

- name: Start pings
  ansible.builtin.command:
    argv: [systemd-run, --quiet, --collect, --unit=lab-ping, --property=StandardOutput=file:/tmp/lab-ping.log,
           ip, netns, exec, web-1, ping, -n, -i, "0.2", 10.1.0.12]
  changed_when: false
  delegate_to: h1

- name: Kill the leaders, and prevent their restart
  ansible.builtin.shell:
    cmd: |
      systemctl mask --quiet --runtime {{ item[1].unit }}
      systemctl kill --signal=KILL {{ item[1].unit }}
      until ! systemctl --quiet is-active {{ item[1].unit }}; do sleep 0.1; done
  changed_when: false
  loop: "{{ lab_leaders }}"
  loop_control:
    label: "{{ item[0] }} {{ item[1].socket }}"
  delegate_to: "{{ item[0] }}"

# An election takes up to twice the election timer, and ovn-northd tries the next server after eight seconds.
- name: Create a port immediately
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-failover
    wait: sb
    timeout: 90
  register: lab_port

- name: Drop packets to port 81 of the database
  northbound.ovn.acl:
    switch: db
    direction: to-lport
    priority: 1003
    match: outport == "db-1" && tcp.dst == 81
    action: drop
    wait: hv

- name: Check that port 81 does not respond
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py 10.2.0.11 81
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: h1

- name: Remove the ACL
  northbound.ovn.acl:
    switch: db
    direction: to-lport
    priority: 1003
    match: outport == "db-1" && tcp.dst == 81
    state: absent
    wait: hv

- name: Check that port 81 responds again
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 81
  changed_when: false
  delegate_to: h1

- name: Stop the pings
  ansible.builtin.shell:
    cmd: |
      systemctl kill --kill-whom=all --signal=INT lab-ping || systemctl kill --kill-who=all --signal=INT lab-ping
      until ! systemctl --quiet is-active lab-ping; do sleep 0.1; done
      tail -n 3 /tmp/lab-ping.log
  register: lab_ping
  changed_when: false
  delegate_to: h1

- name: Start the killed members
  ansible.builtin.shell:
    cmd: |
      systemctl unmask --quiet --runtime {{ item[1].unit }}
      systemctl reset-failed {{ item[1].unit }} || true
      systemctl start {{ item[1].unit }}
  changed_when: false
  loop: "{{ lab_leaders }}"
  loop_control:
    label: "{{ item[0] }} {{ item[1].socket }}"
  delegate_to: "{{ item[0] }}"

- name: Remove the port
  northbound.ovn.logical_switch_port:
    switch: web
    name: web-failover
    state: absent
    wait: hv
  register: lab_port_removed

- name: Check the results of the modules and the pings
  ansible.builtin.assert:
    that:
      - lab_port is changed
      - lab_port_removed is changed
      - lab_sent | int >= 10
      - lab_sent | int - lab_received | int <= 1
  vars:
    lab_sent: "{{ lab_ping.stdout | regex_search('[0-9]+ packets transmitted') | split | first }}"
    lab_received: "{{ lab_ping.stdout | regex_search('[0-9]+ received') | split | first }}"

- name: Wait until the killed members are back in their clusters
  ansible.builtin.command:
    argv: [ovn-appctl, -t, "/var/run/ovn/ovn{{ item[1].socket }}_db.ctl", cluster/status, "{{ item[1].database }}"]
  register: lab_status
  until: lab_status.stdout is search('Status. cluster member') and lab_status.stdout is search('Role. (leader|follower)')
  retries: 20
  delay: 1
  changed_when: false
  loop: "{{ lab_leaders }}"
  loop_control:
    label: "{{ item[0] }} {{ item[1].socket }}"
  delegate_to: "{{ item[0] }}"
