---
# A removed chassis loses its access, whether it is reachable or not, and a new host takes its name. Traffic between the other chassis continues.
- name: Copy the keys of h3
  ansible.builtin.include_tasks: copy_keys.yml
  vars: {keys_of: {host: h3, name: first-h3}}

- name: Check that the Southbound accepts the current and the previous certificate
  ansible.builtin.include_tasks: access.yml
  loop: &suffixes ["", .old]
  vars: {access: {name: first-h3, suffix: "{{ item }}", ports: [6642, 16642, 6644], accepted: true}}

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Remove h3, and again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop: [true, false]
  loop_control:
    loop_var: lab_changes
  vars:
    run: {playbook: remove_chassis, options: [-eovn_host=h3], changes: "{{ lab_changes }}", says: reject the previous certificates of h3}

- name: Check that h3 has no key
  ansible.builtin.find:
    paths: /etc/ovn
    patterns: key.pem*
    recurse: true
  register: lab_left
  failed_when: lab_left.matched > 0
  delegate_to: h3

- name: Check that every port rejects both certificates
  ansible.builtin.include_tasks: access.yml
  loop: *suffixes
  vars: {access: {name: first-h3, suffix: "{{ item }}", ports: [6641, 6642, 16642, 6643, 6644], accepted: false}}

- name: Deploy a chassis with the same name
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=h3], changes: true}}

- name: Copy the keys of the new h3
  ansible.builtin.include_tasks: copy_keys.yml
  vars: {keys_of: {host: h3, name: second-h3}}

- name: Hold a connection with them
  ansible.builtin.command:
    argv: [systemd-run, --quiet, --unit=lab-removed, python3, -c, "{{ lab_client }}"]
  changed_when: true
  vars:
    lab_client: |
      import socket, ssl, time
      context = ssl.create_default_context(cafile="/run/second-h3/ca.pem")
      context.check_hostname = False
      context.load_cert_chain("/run/second-h3/cert.pem", "/run/second-h3/key.pem")
      with context.wrap_socket(socket.create_connection(("{{ hostvars['c2'].ovn_address }}", 16642))) as server:
          while True:
              server.sendall(b'{"id": "echo", "method": "echo", "params": []}')
              if not server.recv(1000):
                  break
              time.sleep(1)  # between keepalives; no check depends on it

- name: Check that the Southbound accepts only the new h3
  ansible.builtin.include_tasks: access.yml
  loop:
    - {name: first-h3, ports: [6642], accepted: false}
    - {name: second-h3, ports: [6642], accepted: true}
  loop_control:
    loop_var: access

- name: Stop ovn-controller on h3, which keeps the chassis registered
  ansible.builtin.systemd_service:
    name: ovn-controller
    state: stopped
  delegate_to: h3

- name: Check that the connection is still open
  ansible.builtin.command: systemctl status lab-removed
  changed_when: false # it only reads

- name: Remove h3 while it is unreachable
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: remove_chassis
      options: [-eovn_host=h3, -eovn_remove_chassis_age=0, "--inventory={{ playbook_dir }}/gone.yml"]
      says: reject the previous certificates of h3
      changes: true

- name: Check that the connection has ended
  ansible.builtin.command: systemctl status lab-removed
  register: lab_held
  changed_when: false # it only reads
  failed_when: lab_held.rc not in [3, 4] # stopped, or already forgotten
  until: lab_held is not failed
  retries: 30
  delay: 1

- name: Check that every port rejects the unreachable host
  ansible.builtin.include_tasks: access.yml
  vars: {access: {name: second-h3, ports: [6641, 6642, 16642, 6643, 6644], accepted: false}}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: lock out a chassis, packets: {lost: 0, still: 1}}
