---
# web-1 is on the gateway. The packets of web-2 and desk-2 also cross a tunnel.
- name: Wait for the backends
  ansible.builtin.import_tasks: backends.yml

- name: Test floating IPs, SNAT and load balancers
  ansible.builtin.import_tasks: connect.yml
  vars:
    how: through the VLAN of the Linux bridge
    connections:
      - {client: internet, to: "{{ lab_web_1.floating_ips }}", servers: [web-1], seen_as: "{{ lab_internet }}", size: "{{ lab_bulk }}"}
      - {client: internet, to: "{{ lab_web_2.floating_ips }}", servers: [web-2], seen_as: "{{ lab_internet }}", size: "{{ lab_bulk }}"}
      - {client: internet, to: "{{ lab_website }}", servers: [web-1, web-2], seen_as: "{{ lab_internet }}", size: 100000}
      - {client: web-2, to: "{{ lab_internet }}", servers: [internet], seen_as: "{{ lab_web_2.floating_ips }}", size: "{{ lab_bulk }}"}
      - {client: db-1, to: "{{ lab_internet }}", servers: [internet], seen_as: "{{ lab_shop.uplink.addresses }}", size: "{{ lab_bulk }}"}
      - {client: batch-1, to: "{{ lab_internet }}", servers: [internet], seen_as: "{{ lab_shop.uplink.addresses }}", size: "{{ lab_bulk }}"}
      # Hairpins: a backend reaches itself through its load balancer, and a workload through its floating IP.
      - {client: web-1, to: "{{ lab_website }}", servers: [web-1, web-2], size: 100000}
      - {client: web-2, to: "{{ lab_website }}", servers: [web-1, web-2], size: 100000}
      - {client: web-1, to: "{{ lab_web_1.floating_ips }}", servers: [web-1], size: 100000}
      - {client: web-2, to: "{{ lab_web_2.floating_ips }}", servers: [web-2], size: 100000}
      - {client: web-2, to: "{{ lab_web_1.floating_ips }}", servers: [web-1], seen_as: "{{ lab_web_2.floating_ips }}", size: 100000}
      # Both are on the gateway, where the userspace datapath would exceed its limit of recirculations.
      - {client: admin-1, to: "{{ lab_web_1.floating_ips }}", servers: [web-1], seen_as: "{{ lab_admin_1.floating_ips }}", size: 100000}

- name: Test masquerading and forwarded ports
  ansible.builtin.import_tasks: connect.yml
  vars:
    how: through the host
    connections:
      - {client: desk-1, to: "{{ lab_internet[:1] }}", servers: [internet], seen_as: "{{ lab_host }}", size: "{{ lab_bulk }}"}
      - {client: desk-2, to: "{{ lab_internet[:1] }}", servers: [internet], seen_as: "{{ lab_host }}", size: "{{ lab_bulk }}"}
      - {client: internet, to: "{{ lab_host }}", port: 8080, servers: [desk-2], seen_as: "{{ lab_internet[:1] }}", size: "{{ lab_bulk }}"}
      - {client: desk-1, to: "{{ lab_host }}", port: 8080, servers: [desk-2], size: 100000}
      - {client: desk-2, to: "{{ lab_host }}", port: 8080, servers: [desk-2], size: 100000}

# Each client has one connection to each address, so it cannot have learned the MTU from another one.
- name: Test path MTU discovery
  ansible.builtin.import_tasks: connect.yml
  vars:
    how: with packets that are too large for the path
    connections:
      - {client: internet, to: "{{ lab_web_1.floating_ips }}", protocol: udp, size: 1450, path_mtu: 1442}
      - {client: internet, to: "{{ lab_web_2.floating_ips }}", protocol: udp, size: 1450, path_mtu: 1442}
      - {client: internet, to: "{{ lab_stream }}", protocol: udp, size: 1450, path_mtu: 1442}
      - {client: internet, to: "{{ lab_host }}", protocol: udp, port: 8080, size: 1450, path_mtu: 1442}
      - {client: web-2, to: "{{ lab_remote }}", size: "{{ lab_bulk }}", path_mtu: "{{ lab_remote_mtu }}"}
      - {client: db-1, to: "{{ lab_remote }}", size: "{{ lab_bulk }}", path_mtu: "{{ lab_remote_mtu }}"}
      - {client: desk-1, to: "{{ lab_remote[:1] }}", size: "{{ lab_bulk }}", path_mtu: "{{ lab_remote_mtu }}"}
      - {client: remote, to: "{{ lab_web_1.floating_ips }}", size: "{{ lab_bulk }}"}
      - {client: remote, to: "{{ lab_website }}", servers: [web-1, web-2], size: 100000}

- name: Test fragments
  ansible.builtin.import_tasks: connect.yml
  vars:
    how: with datagrams of several fragments
    connections:
      - {client: web-2, to: "{{ lab_db_1.addresses }}", protocol: udp, port: 5432, size: 4000}
      - {client: web-2, to: "{{ lab_db_1.addresses }}", protocol: udp, port: 22, size: 4000, dropped: true}
      - {client: web-2, to: "{{ lab_web_1.addresses }}", protocol: icmp, size: 4000}
      - {client: web-1, to: "{{ lab_stream }}", protocol: udp, size: 4000}
      - {client: web-2, to: "{{ lab_stream }}", protocol: udp, size: 4000}
      - {client: web-2, to: "{{ lab_internet }}", protocol: udp, size: 4000}
      - {client: batch-1, to: "{{ lab_internet }}", protocol: udp, size: 4000}
      - {client: desk-1, to: "{{ lab_internet[:1] }}", protocol: udp, size: 4000}
      - {client: internet, to: "{{ lab_web_1.floating_ips }}", protocol: udp, size: 4000}
      - {client: internet, to: "{{ lab_web_2.floating_ips }}", protocol: udp, size: 4000}
      - {client: internet, to: "{{ lab_web_2.floating_ips }}", protocol: udp, port: 22, size: 4000, dropped: true}
      - {client: internet, to: "{{ lab_stream }}", protocol: udp, size: 4000}
      - {client: internet, to: "{{ lab_host }}", protocol: udp, port: 8080, size: 4000}
