---
# Packets between chassis cross the underlay encrypted, and none cross it otherwise: not without the IPsec daemons, and not during a boot.
- name: Check that packets are encrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: true}

- name: Check that a new certificate interrupts no tunnel
  ansible.builtin.include_tasks: ../tasks/ipsec_renewal.yml

# Open vSwitch sends BFD packets through the tunnels as soon as it starts.
- name: Give the router a second gateway chassis
  northbound.ovn.logical_router_port:
    router: edge
    name: edge-public
    gateway_chassis: [{chassis_name: h1, priority: 20}, {chassis_name: h2, priority: 10}]

- name: Check that no clear text leaves a chassis whose daemons are stopped, or that boots
  ansible.builtin.include_tasks: ../tasks/clear_text.yml
  vars: {lab_leaks: false}

- name: Remove the policies of h2 by hand
  ansible.builtin.command: ip xfrm policy flush
  changed_when: true
  delegate_to: h2

- name: Check that health reports the missing policies
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: health, options: [-eovn_health_timeout=10m], refuses: "h2: the IPsec policies are missing"}}

- name: Count the pings that web-1 has received
  ansible.builtin.command: &echoes ip netns exec web-1 nstat --ignore --noupdate --zeros IcmpInEchos
  register: lab_echoes
  changed_when: false # it only reads
  delegate_to: h1

- name: Check that the capture shows clear text without the policies
  ansible.builtin.include_tasks: ../tasks/clear_text.yml
  vars: {lab_leaks: true}

- name: Check that h1 has not accepted the clear text
  ansible.builtin.command: *echoes
  register: lab_echoes_now
  changed_when: false # it only reads
  failed_when: lab_echoes_now.rc != 0 or lab_echoes_now.stdout != lab_echoes.stdout
  delegate_to: h1

- name: Remove the certificate of a chassis
  ansible.builtin.file:
    path: /etc/ipsec.d/ovn/cert.pem
    state: absent
  delegate_to: h2

- name: Issue a new one, and restore the daemons and the policies
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=ovn_chassis, "--tags=ovn_ipsec_configure,ovn_ipsec_service"], changes: true}}

- name: Check that h2 has its policies again
  ansible.builtin.command: &policies ip -oneline xfrm policy list action block
  register: lab_policies
  changed_when: false # it only reads
  failed_when: &incomplete lab_policies.stdout_lines | length != 4
  delegate_to: h2

- name: Check that packets are still encrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: true}

- name: Turn the encryption off, in a run without the chassis
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=ovn_central, --extra-vars=ovn_ipsec=false], changes: true}}

- name: Try to turn it on without h2
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=h1], refuses: did not prepare h2, changes: true}}

- name: Check that packets pass unencrypted
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: false}

- name: Turn the encryption on for the running site
  ansible.builtin.include_tasks: ../tasks/playbook.yml
  vars: {run: {playbook: deploy, changes: true}}

- name: Check that both chassis have their policies
  ansible.builtin.command: *policies
  register: lab_policies
  changed_when: false # it only reads
  failed_when: *incomplete
  loop: [h1, h2]
  delegate_to: "{{ item }}"

- name: Check that packets are encrypted again
  ansible.builtin.include_tasks: ../tasks/underlay.yml
  vars: {lab_encrypted: true}
