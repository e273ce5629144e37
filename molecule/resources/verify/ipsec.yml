---
# Packets between chassis cross the underlay encrypted, and none cross it otherwise. A chassis that cannot encrypt receives none.
- name: Check that packets are encrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: true}

- name: Stop the IPsec daemon of one chassis
  ansible.builtin.systemd_service:
    name: openvswitch-ipsec
    state: stopped
  delegate_to: h2

- name: Check that no packet arrives
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
  register: lab_ping
  changed_when: false # a ping changes nothing
  failed_when: "' 100% packet loss' not in lab_ping.stdout"
  delegate_to: h1

- name: Start the IPsec daemon again
  ansible.builtin.systemd_service:
    name: openvswitch-ipsec
    state: started
  delegate_to: h2

- name: Check that packets arrive again
  ansible.builtin.command: ip netns exec web-1 ping -n -c 3 -i 0.2 -W 1 10.1.0.12
  register: lab_ping
  until: lab_ping is succeeded
  retries: 60
  delay: 1
  changed_when: false # a ping changes nothing
  delegate_to: h1

- name: Remove the certificate of a chassis
  ansible.builtin.file:
    path: /etc/ipsec.d/ovn/cert.pem
    state: absent
  delegate_to: h2

- name: Issue a new one
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=h2, "--tags=ovn_ipsec_configure,ovn_ipsec_service"], changes: true}}

- name: Check that packets are still encrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: true}

- name: Switch the encryption off
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=ovn_central, --extra-vars=ovn_ipsec=false], changes: true}}

- name: Check that packets are no longer encrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: false}
