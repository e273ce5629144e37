---
# To run the checks of the switch alone:  tools/lab vtep ansible-playbook molecule/vtep/verify.yml --tags switch
- name: Verify the tunnels between chassis
  ansible.builtin.import_playbook: ../resources/playbooks/verify.yml

- name: Verify that a machine behind the switch reaches workloads
  hosts: ovn_central[0]
  gather_facts: false
  tags: switch
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
    northbound.ovn.row:
      database: hardware_vtep
      remotes: ["{{ ovn_vtep_database }}"]
  tasks:
    # As in docs/integrations/other-platforms.md.
    - name: Create the logical switch on the device
      northbound.ovn.row:
        table: Logical_Switch
        where: {name: servers}
      delegate_to: v1

    - name: Connect a port to it
      northbound.ovn.row:
        table: Physical_Port
        where: {name: p0}
        columns:
          vlan_bindings: {0: servers}
      delegate_to: v1

    - name: Connect the device to the logical switch web
      northbound.ovn.logical_switch_port: &port
        switch: web
        name: web-ps0
        type: vtep
        addresses: [unknown]
        options: {vtep-physical-switch: ps0, vtep-logical-switch: servers}
        wait: hv

    - name: Ping workloads on both chassis
      ansible.builtin.command: ip netns exec machine ping -n -c 5 -i 0.2 -W 2 {{ item }}
      register: lab_ping
      until: "' 0% packet loss' in lab_ping.stdout"
      retries: 20
      delay: 1
      changed_when: false # a ping changes nothing
      delegate_to: s1
      loop: [10.1.0.11, 10.1.0.12]

    - name: Start a ping for some seconds
      ansible.builtin.command: ip netns exec machine ping -n -c 50 -i 0.2 -W 2 10.1.0.12
      register: lab_long
      changed_when: false # a ping changes nothing
      delegate_to: s1
      async: 120
      poll: 0

    - name: Restart ovn-controller-vtep
      ansible.builtin.systemd_service:
        name: ovn-controller-vtep
        state: restarted
      delegate_to: v1

    - name: Check that no packet was lost
      ansible.builtin.async_status:
        jid: "{{ lab_long.ansible_job_id }}"
      register: lab_ping
      until: lab_ping is finished
      retries: 30
      delay: 1
      failed_when: "' 0% packet loss' not in lab_ping.stdout | default('')"
      delegate_to: s1

    - name: Remove the port of the device
      northbound.ovn.logical_switch_port:
        name: web-ps0
        state: absent
        wait: hv

    - name: Check that no packet arrives without the port
      ansible.builtin.command: ip netns exec machine ping -n -c 3 -i 0.2 -W 1 10.1.0.12
      register: lab_ping
      until: "' 100% packet loss' in lab_ping.stdout"
      retries: 10
      delay: 1
      changed_when: false # a ping changes nothing
      failed_when: "' 100% packet loss' not in lab_ping.stdout"
      delegate_to: s1

    - name: Create the port again
      northbound.ovn.logical_switch_port: *port

- name: Verify that a host which only has VXLAN reaches workloads
  hosts: x1
  gather_facts: false
  tags: plain
  tasks:
    # As in docs/integrations/other-platforms.md.
    - name: Connect the host to the logical switch web
      northbound.ovn.logical_switch_port:
        switch: web
        name: web-plain
        type: vtep
        addresses: [unknown]
        options: {vtep-physical-switch: plain, vtep-logical-switch: web}
        wait: hv
      module_defaults:
        group/northbound.ovn.nb: "{{ lab_nb }}"
      delegate_to: c1

    - name: Read the VXLAN network identifier
      ansible.builtin.command: vtep-ctl --db=unix:/run/vtep.sock get Logical_Switch web tunnel_key
      register: lab_identifier
      until: lab_identifier.stdout is match('[0-9]+$')
      retries: 20
      delay: 1
      changed_when: false # it only reads

    - name: Create the VXLAN device
      ansible.builtin.shell:
        cmd: |
          set -e
          ip link add vxlan0 address 02:00:00:00:01:41 mtu 1400 type vxlan id {{ lab_identifier.stdout }} dstport 4789 local {{ lab_phy_address }}
          for chassis in {{ groups['ovn_chassis'] | map('extract', hostvars, 'lab_phy_address') | join(' ') }}; do
            bridge fdb append 00:00:00:00:00:00 dev vxlan0 dst $chassis
          done
          ip address add 10.1.0.41/24 dev vxlan0
          ip link set vxlan0 up
        creates: /sys/class/net/vxlan0

    - name: Ping workloads on both chassis
      ansible.builtin.command: ping -n -c 5 -i 0.2 -W 2 {{ item }}
      register: lab_ping
      until: "' 0% packet loss' in lab_ping.stdout"
      retries: 20
      delay: 1
      changed_when: false # a ping changes nothing
      loop: [10.1.0.11, 10.1.0.12]

    - name: Ping the host from a workload that has not seen it
      ansible.builtin.command: ip netns exec web-2 ping -n -c 5 -i 0.2 -W 2 10.1.0.41
      changed_when: false # a ping changes nothing
      delegate_to: h2

    - name: Remove the port of the host
      northbound.ovn.logical_switch_port:
        name: web-plain
        state: absent
        wait: hv
      module_defaults:
        group/northbound.ovn.nb: "{{ lab_nb }}"
      delegate_to: c1

    - name: Check that no packet arrives without the port
      ansible.builtin.command: ping -n -c 3 -i 0.2 -W 1 10.1.0.12
      register: lab_ping
      until: "' 100% packet loss' in lab_ping.stdout"
      retries: 10
      delay: 1
      changed_when: false # a ping changes nothing
      failed_when: "' 100% packet loss' not in lab_ping.stdout"

- name: Verify the connection to the switch with TLS
  hosts: s1
  gather_facts: true
  gather_subset: ["!all", network]
  tags: switch
  tasks:
    - name: Add the switch to the ovn_clients group
      ansible.builtin.group_by:
        key: ovn_clients # ovn_pki refuses a host that is in no OVN group
      changed_when: false # it changes only the inventory in memory

    - name: Issue a certificate for the switch
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_pki
      vars:
        ovn_pki_usages: [server, client] # its database is a server

    - name: Configure the database to accept only TLS
      ansible.builtin.shell:
        cmd: |
          ovs-vsctl set-ssl {{ lab_tls.private_key }} {{ lab_tls.certificate }} {{ lab_tls.ca_cert }}
          vtep-ctl set-manager pssl:6640:{{ lab_mgmt_address }}
      changed_when: true

    - name: Deploy the new address of the switch
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: deploy
          options: [--limit=v1, "--extra-vars=ovn_vtep_database={{ ovn_vtep_database | replace('tcp:', 'ssl:') }}"]
          changes: true

- name: Verify that the switch can write only its own rows in the Southbound
  hosts: ovn_vtep
  gather_facts: false
  tags: switch
  tasks:
    - name: Write to the row of a chassis
      ansible.builtin.command:
        argv: "{{ lab_sbctl + ['set', 'Chassis', 'h1', 'external_ids:lab=ps0'] }}"
      vars:
        lab_tls: {private_key: /etc/ovn/vtep/key.pem, certificate: /etc/ovn/vtep/cert.pem, ca_cert: /etc/ovn/tls/ca.pem}
      register: lab_refusal
      changed_when: false # the Southbound rejects it
      failed_when: lab_refusal.rc == 0 or lab_refusal.stderr is not search('RBAC rules for client .*' ~ ovn_vtep_switch ~ '.* prohibit')

- name: Verify that the health report names a stopped ovn-controller-vtep
  hosts: ovn_central[0]
  gather_facts: false
  tags: switch
  tasks:
    - name: Check that there are no problems
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, says: 2 of 2 chassis are up to date}}

    - name: Stop ovn-controller-vtep
      ansible.builtin.systemd_service:
        name: ovn-controller-vtep
        state: stopped
      delegate_to: v1

    - name: Check that the report names it
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, refuses: "PROBLEM v1: ovn-controller-vtep is not running"}}

    - name: Start ovn-controller-vtep
      ansible.builtin.systemd_service:
        name: ovn-controller-vtep
        state: started
      delegate_to: v1

    - name: Stop the database of the switch
      ansible.builtin.command: vtep-ctl del-manager
      changed_when: true
      delegate_to: s1

    - name: Check that the report names the lost connection
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars: {run: {playbook: health, refuses: "PROBLEM v1: ovn-controller-vtep is not connected"}}
