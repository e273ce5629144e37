---
# The playbooks of examples/recorded-traffic close an open network. Connections continue meanwhile, recorded ones are still possible, and others are closed.
- name: Create the external host
  ansible.builtin.include_tasks:
    file: ../tasks/world.yml
    apply:
      delegate_to: h1

- name: Forget the connections of earlier checks
  ansible.builtin.command: ovs-appctl dpctl/flush-conntrack
  changed_when: false # tracked connections are no setting, and expire by themselves
  delegate_to: "{{ item }}"
  loop: [h1, h2]

- name: Start connections that are older than their tracking
  ansible.builtin.include_tasks: ../streams/begin.yml

- name: Create a load balancer and a floating IP
  northbound.ovn.topology:
    owner: lab-recorded
    prune: true
    document:
      load_balancers: [{name: recorded, protocol: tcp, vips: {"10.9.0.4:80": "10.1.0.11:80,10.1.0.12:80"}}]
      logical_switches: [{name: db, load_balancer: [recorded]}]
      logical_routers: [{name: edge, nat: [{type: dnat_and_snat, external_ip: 192.0.2.14, logical_ip: 10.1.0.12}]}]

- name: Create a directory for the record
  ansible.builtin.tempfile:
    state: directory
  register: lab_directory
  changed_when: false # the last task removes it
  delegate_to: localhost
  vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Track all connections
  ansible.builtin.command:
    argv: "{{ lab_example + ['track.yml'] }}"
    chdir: &examples "{{ playbook_dir }}/../../../examples/recorded-traffic"
  changed_when: false # the last tasks undo it
  delegate_to: localhost
  environment: "{{ lab_output }}"
  vars: &example
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_example: "{{ ['ansible-playbook', '-e', lab_options | to_json] + lab_inventories }}"
    lab_options: {switches: [web, db], directory: "{{ lab_directory.path }}", northbound: "{{ lab_nb | combine({'timeout': 600}) }}"}

- name: Open the connections that workloads need
  ansible.builtin.command: ip netns exec {{ item.from }} python3 /opt/lab/ask.py {{ item.to }}
  register: lab_answer
  until: lab_answer is succeeded
  retries: 60
  delay: 1
  changed_when: false # a connection changes nothing
  delegate_to: "{{ item.host }}"
  loop: &needed
    - {host: h1, from: web-1, to: 10.2.0.11 80}
    - {host: h2, from: web-2, to: 10.2.0.11 80}
    - {host: h2, from: db-1, to: 10.9.0.4 80 20}
    - {host: h1, from: world, to: 192.0.2.14 80}
  loop_control: &label
    label: "{{ item.from }} to {{ item.to }}"

# Closed connections expire after 30 seconds, which a busy machine needs to start the playbook.
- name: Repeat the connections until they are recorded
  ansible.builtin.command: >-
    systemd-run --quiet --collect --unit=lab-repeat-{{ item.from }} --property=RuntimeMaxSec=1800
    --service-type=notify --property=TimeoutStartSec=600
    ip netns exec {{ item.from }} python3 /opt/lab/keep_asking.py {{ item.to }}
  changed_when: false # it ends below
  delegate_to: "{{ item.host }}"
  loop: *needed
  loop_control: *label

- name: Record the connections
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars:
    run:
      playbook: record_connections
      options: [-eovn_record_connections_seconds=5, "-eovn_record_connections_file={{ lab_directory.path }}/connections.json"]
      says: "Ports with connections: 3"

- name: Stop repeating the connections
  ansible.builtin.systemd_service: {name: "lab-repeat-{{ item.from }}", state: stopped}
  delegate_to: "{{ item.host }}"
  loop: *needed
  loop_control: *label

- name: Propose security groups
  ansible.builtin.command:
    argv: "{{ lab_example + ['propose.yml'] }}"
    chdir: *examples
  register: lab_proposed
  changed_when: false # it only writes a file
  failed_when: lab_proposed is failed or lab_proposed.stdout is not search('closes .*web-1')
  delegate_to: localhost
  environment: "{{ lab_output }}"
  vars: *example

- name: Apply groups that lack the rules of the database
  ansible.builtin.command:
    argv: "{{ lab_example + ['close.yml', '-e', '{\"security_groups\": {\"db\": {\"ports\": [\"db-1\"]}}}'] }}"
    chdir: *examples
  register: lab_closed_wrongly
  changed_when: false # it removes them again
  failed_when: lab_closed_wrongly.rc == 0 or lab_closed_wrongly.stdout is not search('The groups were removed again. allow expected, but')
  delegate_to: localhost
  environment: "{{ lab_output }}"
  vars: *example

- name: Check that they are removed again
  ansible.builtin.command: ip netns exec web-1 python3 /opt/lab/ask.py --wait 10.2.0.11 80
  changed_when: false
  delegate_to: h1

- name: Apply the proposed groups
  ansible.builtin.command:
    argv: "{{ lab_example + ['close.yml'] }}"
    chdir: *examples
  changed_when: false # the last tasks undo it
  delegate_to: localhost
  environment: "{{ lab_output }}"
  vars: *example

- name: Check that the recorded connections are still possible
  ansible.builtin.command: ip netns exec {{ item.from }} python3 /opt/lab/ask.py --wait {{ item.to }}
  changed_when: false
  delegate_to: "{{ item.host }}"
  loop: *needed
  loop_control: *label

- name: Check that other connections are closed
  ansible.builtin.command: ip netns exec {{ item.from }} python3 /opt/lab/ask.py {{ item.to }}
  register: lab_answer
  changed_when: false
  failed_when: "'timed out' not in lab_answer.stderr"
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, from: web-1, to: 10.2.0.11 81}
    - {host: h2, from: web-2, to: 10.1.0.11 80}
    - {host: h1, from: world, to: 192.0.2.14 81}
  loop_control: *label

- name: Check that no connection was interrupted
  ansible.builtin.include_tasks: ../streams/end.yml
  vars:
    streams: {what: apply recorded groups}

- name: Remove the security groups
  northbound.ovn.topology:
    owner: recorded-traffic
    prune: true
    document: {}

- name: Remove the load balancer and the floating IP
  northbound.ovn.topology:
    owner: lab-recorded
    prune: true
    document: {}

- name: Stop the tracking
  ansible.builtin.command:
    argv: "{{ lab_example + ['track.yml', '-e', 'state=absent'] }}"
    chdir: *examples
  changed_when: false
  delegate_to: localhost
  environment: "{{ lab_output }}"
  vars: *example

- name: Remove the directory
  ansible.builtin.file:
    path: "{{ lab_directory.path }}"
    state: absent
  changed_when: false
  delegate_to: localhost
  vars: *controller
