---
- name: Wait until the gateway of the shop is {{ gateway }}
  northbound.ovn.port_binding_info:
    ports: [cr-shop-to-uplink]
  register: lab_binding
  until: lab_binding.ports[0].chassis == gateway
  retries: 100
  delay: 3
  delegate_to: c1
  run_once: true
