---
# Registers __ovn_ping, which has the key `stat` on the hosts that can run modules. A reinstalled host lacks the file.
- name: Find the reachable central hosts
  ansible.builtin.stat:
    path: "{{ ovn_tls_certificate | default('/etc/ovn/tls/cert.pem') if ovn_tls | default(true) | bool else '/var/lib/ovn' }}"
    get_attributes: false
    get_checksum: false
    get_mime: false
  register: __ovn_ping
  ignore_unreachable: true
  ignore_errors: true # a host that cannot run modules, for instance with a full disk, is not used either
  timeout: 30 # a frozen host keeps its SSH connection open
