---
# The CA is replaced under running daemons. A run is killed halfway, and the next run completes the replacement.
- name: Check that the CA is not replaced on some hosts only
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: rotate_certificates
      options: [--extra-vars=ovn_rotate_certificates_authority=true, --extra-vars=ovn_rotate_certificates_age=0, --extra-vars=ovn_host=h1]
      refuses: "Nothing was changed. .* leaves out 5 \\(c1, c2, c3, h2, h3\\)"

- name: Check that the CA is not replaced while a host is unreachable
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars:
    run:
      playbook: rotate_certificates
      options: "{{ lab_replace + ['--inventory=' ~ playbook_dir ~ '/lost.yml'] }}"
      refuses: "Nothing was changed. .* leaves out 1 \\(h9\\)"

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Kill a run when one host has its new certificate
  ansible.builtin.shell:
    cmd: |
      : > "$OUTPUT"
      setsid ansible-playbook northbound.ovn.rotate_certificates {{ (lab_replace + lab_inventories) | map('quote') | join(' ') }} > "$OUTPUT" 2>&1 &
      while kill -0 $! && [ "$(grep -c '^PLAY \[Activate the new' "$OUTPUT")" -lt 2 ]; do sleep 0.1; done
      kill -KILL -$!
  environment: "{{ lab_output | combine({'OUTPUT': lab_cache ~ '/interrupted.log'}) }}"
  changed_when: false
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Read the certificates
  northbound.ovn.tls_info:
  register: lab_middle
  delegate_to: "{{ item }}"
  loop: [c1, h2]

- name: Check that two hosts have certificates of different CAs, and both trust both
  ansible.builtin.assert:
    that:
      - lab_middle.results | map(attribute='authority') | unique | length == 2
      - lab_middle.results | map(attribute='authorities') | map('length') | unique == [2]
    fail_msg: "{{ lab_middle | to_nice_json }}"

- name: Remove the certificate of a host, as on a new host
  ansible.builtin.command: mv /etc/ovn/tls /run/tls
  changed_when: true
  delegate_to: h1

- name: Deploy this host meanwhile
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=h1], changes: true}}

- name: Reconnect all clients
  ansible.builtin.include_tasks: reconnect.yml

- name: Complete the replacement
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: rotate_certificates, options: "{{ lab_replace }}", changes: true}}

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams: {what: replace the authority}

- name: Read the certificates
  northbound.ovn.tls_info:
  register: lab_end
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_central'] + groups['ovn_chassis'] }}"

- name: Check that all hosts trust only the new CA, and that no new file is left
  ansible.builtin.assert:
    that:
      - lab_end.results | map(attribute='authorities') | flatten | map(attribute='fingerprint') | unique == [lab_middle.results[0].authority]
      - lab_end.results | map(attribute='authorities') | map('length') | unique == [1]
      - lab_end.results | selectattr('next') | length == 0
      - lab_end.results | map(attribute='problems') | flatten == []
    fail_msg: "{{ lab_end | to_nice_json }}"

- name: Check that a certificate of the old CA is rejected
  ansible.builtin.command:
    argv: [python3, /opt/lab/tls_ask.py, "{{ ovn_address }}", "6642", "{{ lab_tls.ca_cert }}", "{{ lab_tls.certificate }}.old", "{{ lab_tls.private_key }}.old"]
  register: lab_refusal
  changed_when: false
  failed_when: "'refused' not in lab_refusal.stderr"
  delegate_to: h2

- name: Reconnect all clients
  ansible.builtin.include_tasks: reconnect.yml

- name: Check that a CA of today is not replaced
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: rotate_certificates, options: [--extra-vars=ovn_rotate_certificates_authority=true], changes: false}}
