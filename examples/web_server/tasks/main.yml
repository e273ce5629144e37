---
- name: Create the server's port
  northbound.ovn.logical_switch_port:
    switch: "{{ web_server_switch }}"
    name: "{{ web_server_name }}"
    addresses: [dynamic]
    wait: sb
  register: web_server_port

- name: Add the server to the load balancer
  northbound.ovn.load_balancer:
    name: www
    vips: "{{ {web_server_vip: web_server_port.row.dynamic_addresses.split()[1] ~ ':8080'} }}"
    switches: ["{{ web_server_switch }}"]
    list_action: add
  when: web_server_port.row.dynamic_addresses is not none # in check mode, a new port has no address yet
