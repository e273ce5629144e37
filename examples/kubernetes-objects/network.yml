---
# Two web servers and a database outside Kubernetes, to which the objects in manifests.yml apply. With --check --diff, only show the changes.
#
#   ansible-playbook network.yml -e target=HOST -e '{"northbound": {"remotes": ["ssl:10.0.0.1:6641"], "private_key": ..., ...}}'
#
# The target is any host that can reach the Northbound and has python3-openvswitch and python3-netaddr.
# Without `northbound`, the playbook uses OVN_NB_DB or the local socket of a central host.
- name: Apply Kubernetes objects to workloads
  hosts: "{{ target | default('localhost') }}"
  gather_facts: false
  become: "{{ target is defined }}"
  module_defaults:
    group/northbound.ovn.nb: "{{ northbound | default({}) }}"
  vars:
    network:
      logical_switches:
        - name: rack
          ports:
            - {name: rack-web-1, addresses: ["02:00:00:00:06:11 10.6.0.11"]}
            - {name: rack-web-2, addresses: ["02:00:00:00:06:12 10.6.0.12"]}
            - {name: rack-db-1, addresses: ["02:00:00:00:06:21 10.6.0.21"]}
            - {name: rack-gate, type: router, addresses: [router], options: {router-port: gate-rack}}
        - name: street
          ports:
            - {name: street-gate, type: router, addresses: [router], options: {router-port: gate-street, nat-addresses: router}}
            - {name: street-provider, type: localnet, addresses: [unknown], options: {network_name: physnet1}}
      logical_routers:
        - name: gate
          ports:
            - {name: gate-rack, mac: "02:00:00:00:06:01", networks: [10.6.0.1/24]}
            - name: gate-street
              mac: "02:00:00:00:06:02"
              networks: [192.0.2.2/24]
              gateway_chassis: # the second one takes over if the first one fails
                - {chassis_name: gw1, priority: 20}
                - {chassis_name: gw2, priority: 10}
          static_routes: [{ip_prefix: 0.0.0.0/0, nexthop: 192.0.2.1}]
    workloads: # what Kubernetes would know of them if they were pods
      - {port: rack-web-1, addresses: 10.6.0.11, namespace: shop, labels: {app: web}, ports: {http: 8080}}
      - {port: rack-web-2, addresses: 10.6.0.12, namespace: shop, labels: {app: web}, ports: {http: 8080}}
      - {port: rack-db-1, addresses: 10.6.0.21, namespace: shop, labels: {app: db}}
    namespaces:
      shop: {team: red}
    places:
      switches: [rack]
      routers: [gate]
      gateway: {router: gate, port: gate-street}
      ranges: {cluster_ips: [10.96.0.0/16], external_ips: [192.0.2.64/27], egress_ips: [192.0.2.32/28]}
  tasks:
    - name: Apply the network
      northbound.ovn.topology:
        owner: rack
        exact: true
        document: "{{ network }}"

    - name: Apply the Kubernetes objects
      northbound.ovn.topology:
        owner: kubernetes
        exact: true
        only_own: false # the objects apply to the ports, switch and router of rack
        document: "{{ manifests | northbound.ovn.kubernetes_objects(workloads=workloads, namespaces=namespaces, **places) }}"
      vars:
        manifests: "{{ lookup('ansible.builtin.file', 'manifests.yml') | from_yaml_all }}"
