---
# A thief has copied the key of a central host, which opens every server, and holds a connection to a member of the Northbound.
- name: Copy the key, its certificate and the old CA
  ansible.builtin.shell: |
    install -d -m 0700 /run/leaked
    cp -p {{ lab_tls.private_key }} {{ lab_tls.certificate }} {{ lab_tls.ca_cert }} /run/leaked
  changed_when: true

- name: Open every server with them
  northbound.ovn.tls_info: &leaked
    private_key: /run/leaked/{{ lab_tls.private_key | basename }}
    certificate: /run/leaked/{{ lab_tls.certificate | basename }}
    ca_cert: /run/leaked/{{ lab_tls.ca_cert | basename }}
    peers: "{{ lab_servers }}"
  register: lab_opened
  failed_when: lab_opened.problems | length > 0
  vars: &servers
    lab_servers: >-
      {{ groups['ovn_central'] | map('extract', hostvars, 'ovn_address') | northbound.ovn.internal_remotes([6641, 6642, 16642, 6643, 6644]) }}

- name: Hold a connection to a member of the Northbound
  ansible.builtin.command:
    argv: [systemd-run, --quiet, --unit=lab-thief, python3, -c, "{{ lab_thief }}"]
  changed_when: true
  vars:
    lab_thief: |
      import socket, ssl, time
      context = ssl.create_default_context(cafile="/run/leaked/{{ lab_tls.ca_cert | basename }}")
      context.check_hostname = False
      context.load_cert_chain("/run/leaked/{{ lab_tls.certificate | basename }}", "/run/leaked/{{ lab_tls.private_key | basename }}")
      with context.wrap_socket(socket.create_connection(("{{ hostvars['c2'].ovn_address }}", 6643))) as member:
          while True:
              member.sendall(b'{"id": "echo", "method": "echo", "params": []}')
              if not member.recv(1000):
                  break
              time.sleep(1)

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Check that the connection is still open
  ansible.builtin.command: systemctl status lab-thief
  changed_when: false

- name: Answer the leaked key
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: rotate_certificates
      options: [--extra-vars=ovn_rotate_certificates_leaked=true]
      says: No host of this run accepts a certificate of the old CA any more
      changes: true

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: answer a leaked key}

- name: Check that the thief has lost the connection
  ansible.builtin.command: systemctl status lab-thief
  register: lab_held
  changed_when: false
  failed_when: lab_held.rc not in [3, 4] # stopped, or already forgotten

# The thief trusts both CAs, so that only the servers can end the connection.
- name: Trust the new CA as well
  ansible.builtin.shell: cat {{ lab_tls.ca_cert }} >> /run/leaked/{{ lab_tls.ca_cert | basename }}
  changed_when: true

- name: Try to open every server again
  northbound.ovn.tls_info: *leaked
  register: lab_refused
  vars: *servers

- name: Check that every server has rejected the leaked certificate
  ansible.builtin.assert:
    that:
      - lab_refused.problems | length == 15
      - lab_refused.problems | reject('search', 'do not trust each other') | length == 0
    fail_msg: "{{ lab_refused | to_nice_json }}"

- name: Wait until a change reaches ovn-northd and every chassis
  northbound.ovn.sync:
    wait: hv
    timeout: 120
