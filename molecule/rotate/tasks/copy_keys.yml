---
# Copies the TLS files of `keys_of.host` to /run/`keys_of.name` on this host.
- name: Read the TLS files of {{ keys_of.host }}
  ansible.builtin.shell: cd /etc/ovn/tls && tar -cf /run/keys.tar . && base64 /run/keys.tar
  register: lab_keys
  changed_when: false # it only reads
  delegate_to: "{{ keys_of.host }}"

- name: Keep a copy of them
  ansible.builtin.shell:
    cmd: mkdir /run/{{ keys_of.name }} && base64 -d > /run/keys.tar && tar -C /run/{{ keys_of.name }} -xf /run/keys.tar
    stdin: "{{ lab_keys.stdout }}"
  changed_when: true
