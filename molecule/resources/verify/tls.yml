---
# On every member and port, the databases accept only clients with a certificate of the CA.
- name: Create a certificate that the CA has not signed
  ansible.builtin.command:
    cmd: >-
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -days 1 -subj /CN=h1
      -keyout /root/stranger.key -out /root/stranger.pem
    creates: /root/stranger.pem
  delegate_to: h2

- name: Check that a client with a certificate of the CA is accepted
  ansible.builtin.command:
    argv: "{{ ['python3', '/opt/lab/tls_ask.py', hostvars[item[0]].ovn_address, item[1], lab_tls.ca_cert, lab_tls.certificate, lab_tls.private_key] }}"
  register: lab_answer
  changed_when: false
  failed_when: lab_answer.rc != 0 or '"OVN_' not in lab_answer.stdout
  loop: "{{ groups['ovn_central'] | product(['6641', '6642', '16642']) }}"
  loop_control:
    label: "{{ item | join(':') }}"
  delegate_to: h2

- name: Check that a client without a certificate is rejected
  ansible.builtin.command:
    argv: "{{ ['python3', '/opt/lab/tls_ask.py', hostvars[item[0]].ovn_address, item[1], lab_tls.ca_cert] }}"
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc == 0 or 'refused' not in lab_refusal.stderr
  loop: "{{ groups['ovn_central'] | product(['6641', '6642', '16642']) }}"
  loop_control:
    label: "{{ item | join(':') }}"
  delegate_to: h2

- name: Check that a client with a foreign certificate is rejected
  ansible.builtin.command:
    argv: "{{ ['python3', '/opt/lab/tls_ask.py', ovn_address, item, lab_tls.ca_cert, '/root/stranger.pem', '/root/stranger.key'] }}"
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc == 0 or 'refused' not in lab_refusal.stderr
  loop: ['6641', '6642', '16642']
  delegate_to: h2

- name: Check that a client without TLS is rejected
  ansible.builtin.command:
    argv: [ovsdb-client, --timeout=300, list-dbs, "tcp:{{ item[0] }}:{{ item[1] }}"]
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc != 1 or 'OVN_' in lab_refusal.stdout # a timeout ends it with a signal
  loop: "{{ lab_central | product(['6641', '6642', '16642']) }}"
  loop_control:
    label: "{{ item | join(':') }}"
  delegate_to: h2

- name: Read the listening ports of the servers
  ansible.builtin.shell: ss -Hltnp | grep ovsdb-server
  register: lab_listeners
  changed_when: false
  loop: "{{ groups['ovn_central'] }}"
  delegate_to: "{{ item }}"

- name: Check that the servers listen only on their ports
  ansible.builtin.assert:
    that:
      - lab_ports | difference(['6641', '6642', '16642', '6643', '6644']) | length == 0
      - "['6641', '6642', '16642'] | difference(lab_ports) | length == 0"
    fail_msg: "{{ item.stdout }}"
  loop: "{{ lab_listeners.results }}"
  loop_control:
    label: "{{ item.item }}"
  vars:
    lab_ports: "{{ item.stdout_lines | map('split') | map(attribute=3) | map('split', ':') | map('last') }}"
