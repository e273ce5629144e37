---
# A central host refuses chassis at the ports that they do not need. h2 is listed in ovn_firewall_clients, as a hypervisor with Incus is.
- name: Check which ports the chassis reach
  ansible.builtin.command:
    argv: "{{ ['python3', '/opt/lab/reach.py', hostvars[item.host].lab_mgmt_address, lab_mgmt_address] + lab_ports }}"
  register: lab_reached
  changed_when: false
  failed_when: lab_reached.stdout | from_json != item.open
  delegate_to: "{{ item.host }}"
  loop:
    - {host: h1, open: "{{ lab_ports if lab_both else ['6642/tcp'] }}"}
    - {host: h2, open: [6641/tcp, 6642/tcp, 16642/tcp]}
  vars:
    lab_both: "{{ 'h1' in groups['ovn_central'] }}" # some scenarios have a central host that is a chassis as well
    lab_ports: [6641/tcp, 6642/tcp, 16642/tcp, 6643/tcp, 6644/tcp]

# A stolen certificate of a chassis can be used from another address.
- name: Read the key and the certificate of h1
  ansible.builtin.slurp:
    src: "{{ item }}"
  register: lab_files
  loop: ["{{ lab_tls.private_key }}", "{{ lab_tls.certificate }}"]
  delegate_to: h1

- name: Copy them to h2, whose address is not refused
  ansible.builtin.copy:
    dest: /root/{{ item.item | basename }}
    content: "{{ item.content | b64decode }}"
    mode: "0600"
  loop: "{{ lab_files.results }}"
  loop_control:
    label: "{{ item.item }}"
  delegate_to: h2

- name: Check which servers accept them there
  ansible.builtin.command:
    argv:
      - ovsdb-client
      - --timeout=300
      - --private-key=/root/key.pem
      - --certificate=/root/cert.pem
      - --ca-cert={{ lab_tls.ca_cert }}
      - list-dbs
      - "{{ lab_remotes | first }}:{{ item.port }}"
  register: lab_answer
  changed_when: false # it only reads
  failed_when: lab_answer.rc != item.accepted | ternary(0, 1) # a timeout ends it with a signal
  delegate_to: h2
  loop:
    - {port: 6641, accepted: "{{ 'h1' in groups['ovn_central'] }}"}
    - {port: 6642, accepted: true}

- name: Remove them
  ansible.builtin.file:
    path: /root/{{ item | basename }}
    state: absent
  loop: ["{{ lab_tls.private_key }}", "{{ lab_tls.certificate }}"]
  delegate_to: h2
