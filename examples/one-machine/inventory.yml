---
all:
  vars:
    ansible_user: root
    ansible_python_interpreter: /usr/bin/python3
    ovn_address: "{{ ansible_host }}"
    ovn_controller_podman: true
    ovn_controller_libvirt: true
    ovn_controller_jump: true
    ovn_controller_bridge_mappings:
      - network: public
        bridge: br-ex
        host:
          addresses: [192.168.250.1/24]
          forward: [{port: 80, to: 192.168.250.20}]
ovn_central:
  hosts:
    h1: {ansible_host: 203.0.113.21}
ovn_chassis:
  children:
    ovn_central:
