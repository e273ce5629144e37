---
# The playbook apply manages the network of network.yml, while web-1 and web-2 keep a TCP connection through a stateful ACL of the same owner. A change
# passes the test in the sandbox, but unbinds db-1 on the site, so it is rolled back.
- name: Set the files and options of the playbook
  ansible.builtin.set_fact:
    lab_repository: "{{ lab_cache }}/{{ lab_prefix }}-documents"
    lab_apply:
      ovn_documents: "{{ lab_cache }}/{{ lab_prefix }}-documents"
      ovn_expectations:
        - {name: web reaches the database, from: {ports: [web-1]}, to: {ports: [db-1]}, protocol: tcp, destination_ports: [80], expect: allow}

- name: Add a stateful ACL
  northbound.ovn.acl: {switch: web, direction: to-lport, priority: 1000, match: tcp.dst == 7, action: allow-related, wait: hv}

- name: Export the network
  northbound.ovn.topology_info:
    roots: {logical_switches: [web, db, public], logical_routers: [edge]}
  register: lab_before

- name: Give the network an owner
  northbound.ovn.topology:
    owner: shop
    adopt: true
    document: "{{ lab_before.document }}"

- name: Create the directory of the owner
  ansible.builtin.file:
    path: "{{ lab_repository }}/shop"
    state: directory
    mode: "0755"
  delegate_to: localhost
  vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Start the streams
  ansible.builtin.include_tasks: ../streams/begin.yml

- name: Write a document that expects another interface for db-1
  ansible.builtin.copy:
    dest: "{{ lab_repository }}/shop/network.json"
    content: "{{ lab_before.document | to_json | replace(lab_port, lab_port ~ ', ' ~ lab_mistake) }}"
    mode: "0644"
  delegate_to: localhost
  vars:
    <<: *controller
    lab_port: '"name": "db-1"'
    lab_mistake: '"options": {"iface-id-ver": "another"}'

- name: Apply the document
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars:
    run:
      playbook: apply
      options: [-e, "{{ lab_apply | to_json }}"]
      refuses: "The test on the site failed: .* no longer bound .* db-1: .* shop: the change was rolled back"
      changes: true

- name: Check that the TCP connection and the writes of another client have survived
  ansible.builtin.include_tasks: ../streams/end.yml
  vars:
    streams: {what: roll back a change, packets: {lost: 60, still: 3}, conversation: {cuts: 0, still: 3}}

- name: Check that the rows are as before
  northbound.ovn.topology:
    owner: shop
    exact: true
    document: "{{ lab_before.document }}"
  check_mode: true
  register: lab_after
  failed_when: lab_after is failed or lab_after is changed

- name: Check that web-1 reaches db-1 again
  ansible.builtin.command: ip netns exec web-1 ping -n -c 1 -w 300 10.2.0.11
  changed_when: false # a ping changes nothing
  delegate_to: h1
