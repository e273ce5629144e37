---
# Two networks that are peers, with containers on both chassis. Each connection uses a DNS name, unless it tests that an address is closed.
- name: Check that resolvers and health checks reach only hosts of the lab
  hosts: lab
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the default routes
      ansible.builtin.shell: ip -4 route show default && ip -6 route show default
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout | length > 0

- name: Create two networks that are peers
  hosts: c1
  gather_facts: false
  tasks:
    - name: Apply the network of the clients, which waits for its peer
      northbound.ovn.network:
        name: desk
        port_prefix: desk-
        subnets:
          office: {cidr: 10.11.1.0/24}
        workloads:
          app: {groups: [apps]}
          job: {groups: [jobs]}
          wiki: {groups: []}
        security_groups:
          apps: [{direction: egress, protocol: tcp, to: [{group: crm/pg}, {workload: wiki}]}]
          jobs: [{direction: egress}, {direction: egress, action: reject, to: [10.0.0.0/8]}]
        peers:
          crm: {cidr: 10.20.0.0/16, load_balancers: [sql]}
      register: lab_desk

    - name: Apply the network of the database
      northbound.ovn.network:
        <<: &crm
          name: crm
          subnets:
            data: {cidr: 10.20.1.0/24}
          workloads:
            pg-1: {groups: [pg]}
          load_balancers:
            sql: {port: 5432, subnet: data, to: {group: pg}}
          security_groups:
            pg: [{direction: ingress, protocol: tcp, ports: [5432], from: 10.11.0.0/16}]
          unmatched: {action: reject, log: true}
          wait: hv
        peers:
          desk: {cidr: 10.11.0.0/16}
      register: lab_crm

- name: Start the containers
  hosts: ovn_chassis
  gather_facts: false
  vars:
    lab_containers: {h1: [desk-app, desk-job], h2: [pg-1, desk-wiki]}
  tasks:
    - name: Start containers that serve their names on two ports
      ansible.builtin.shell:
        cmd: |
          set -e
          podman network create --driver ovn --ignore ovn
          mkdir -p /srv/{{ item }}/www
          cp -rn /opt/box/bin /srv/{{ item }}
          echo {{ item }} > /srv/{{ item }}/www/name
          podman run --detach --replace --stop-timeout 0 --name {{ item }} --network ovn --rootfs /srv/{{ item }} \
            sh -c 'busybox httpd -p 80 -h /www && exec busybox httpd -f -p 5432 -h /www'
      changed_when: true
      loop: "{{ lab_containers[inventory_hostname] }}"

- name: Verify the link and the rules with real connections
  hosts: h1
  gather_facts: false
  vars:
    lab_get: busybox timeout 5 busybox wget -q -O -
    lab_wiki: "{{ hostvars['c1'].lab_desk.workloads.wiki.addresses[0] }}"
  tasks:
    - name: Use the database of the peer by its names, directly and through its load balancer
      ansible.builtin.command: podman exec desk-app {{ lab_get }} http://{{ item.key }}/name
      register: lab_answer
      until: lab_answer.stdout == item.value
      retries: 15
      delay: 2
      changed_when: false # it only reads
      loop: "{{ {'pg-1.crm.internal:5432': 'pg-1', 'sql.crm.internal:5432': 'pg-1', 'wiki': 'desk-wiki'} | dict2items }}"

    # The message has the address, so the name was resolved, although the DNS server is among the refused addresses.
    - name: Check that a refused connection fails at once, and that the names of the network resolve
      ansible.builtin.command: podman exec desk-job {{ lab_get }} http://{{ item }}/name
      register: lab_answer
      changed_when: false # it only reads
      failed_when: "'(' ~ lab_wiki ~ '): Connection refused' not in lab_answer.stderr"
      loop: [wiki, wiki.desk.internal]

    - name: Connect to a port that is open in the container, and that no rule allows
      ansible.builtin.command: podman exec desk-app {{ lab_get }} http://pg-1.crm.internal:80/name
      register: lab_answer
      changed_when: false # it only reads
      failed_when: "'Connection refused' not in lab_answer.stderr"

    - name: Check that the chassis of the receiver has logged the packet
      ansible.builtin.wait_for:
        path: /var/log/ovn/ovn-controller.log
        search_regex: name="crm-unmatched", verdict=reject.*nw_src={{ hostvars['c1'].lab_desk.workloads.app.addresses[0] }},.*tp_dst=80\b
        timeout: 30
      delegate_to: h2

    - name: Explain the connection over the link
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: explain
          options: &question [-e, ovn_explain_from=desk/app, -e, ovn_explain_to=sql.crm.internal, -e, ovn_explain_port=5432]
          says: "tcp 5432: connects[.].* were answered, .* by pg-1;.* the load balancer crm-sql has a backend"

    - name: Remove the consent of the database's network
      northbound.ovn.network: *crm
      delegate_to: c1

    - name: Check that the names of the former peer do not resolve
      ansible.builtin.command: podman exec desk-app busybox timeout 60 busybox wget -q -O - http://{{ item }}:5432/name
      register: lab_answer
      changed_when: false # it only reads
      failed_when: "'bad address' not in lab_answer.stderr"
      loop: [pg-1.crm.internal, sql.crm.internal]

    - name: Check that its addresses are closed, although its security group still allows the client
      ansible.builtin.command: podman exec desk-app {{ lab_get }} http://{{ item }}:5432/name
      register: lab_answer
      changed_when: false # it only reads
      failed_when: lab_answer.rc == 0
      loop:
        - "{{ hostvars['c1'].lab_crm.workloads['pg-1'].addresses[0] }}"
        - "{{ hostvars['c1'].lab_crm.load_balancers.sql.address }}"

    - name: Check that the client still reaches its own network on that chassis
      ansible.builtin.command: podman exec desk-app {{ lab_get }} http://wiki/name
      changed_when: false # it only reads

    - name: Check that explain names the missing consent
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: explain, options: *question, says: The link of desk waits for crm}
