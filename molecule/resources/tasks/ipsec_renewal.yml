---
# Both chassis get new IPsec keys and certificates while web-1 pings web-2.
- name: Start the pings
  ansible.builtin.command: >-
    systemd-run --quiet --collect --unit=lab-pings --property=KillSignal=SIGINT --property=StandardOutput=truncate:/tmp/lab-pings
    ip netns exec web-1 ping -D -n -i 0.5 10.1.0.12
  changed_when: false # this prepares the lab, the deployment stays the same
  delegate_to: h1

- name: Give the IPsec certificates another lifetime
  ansible.builtin.include_tasks: playbook.yml
  vars:
    run: {playbook: deploy, options: [--limit=ovn_chassis, "--tags=ovn_ipsec_configure,ovn_ipsec_service", -eovn_pki_days=400], changes: true}

# The reply to this ping arrives after those of the stream.
- name: Check that no ping was lost
  ansible.builtin.shell:
    cmd: ip netns exec web-1 ping -q -n -c 1 -W 60 10.1.0.12 >&2 && systemctl stop lab-pings && python3 /opt/lab/streams.py "$(date +%s)" /tmp/lab-pings
  register: lab_pings
  changed_when: false # it only reads
  failed_when: lab_pings.rc != 0 or (lab_pings.stdout | from_json).packets.lost > 0
  delegate_to: h1

# The old keys are gone, so only the new certificates can authenticate the next association.
- name: End the security associations of h1
  ansible.builtin.shell:
    cmd: |
      set -euo pipefail
      ipsec status | grep -oE '\[[0-9]+\]: ESTABLISHED' | cut -d: -f1 | xargs -n 1 ipsec down
    executable: /bin/bash
  changed_when: true
  delegate_to: h1

- name: Check that packets are encrypted with the new keys
  ansible.builtin.include_tasks: underlay.yml
  vars: {lab_encrypted: true}

- name: Check that h1 has received the new certificate of h2
  ansible.builtin.command: ipsec listcerts
  register: lab_certificates
  changed_when: false # it only reads
  failed_when: lab_certificates.stdout | regex_findall('expires in 39[89] days') | length < 2
  delegate_to: h1
