---
- name: Check that programs of the workloads reach only hosts of the lab
  hosts: lab
  gather_facts: false
  tasks:
    - name: Read the default routes
      ansible.builtin.shell: ip -4 route show default && ip -6 route show default
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout | length > 0

- name: Create the network
  ansible.builtin.import_playbook: ../resources/playbooks/verify.yml

- name: Create the switch ports of the workloads
  hosts: c1
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Create the DHCP options
      northbound.ovn.dhcp_options:
        cidr: 10.1.0.0/24
        name: web
        options: {server_id: 10.1.0.1, server_mac: "02:00:00:00:01:01", lease_time: 3600, router: 10.1.0.1, mtu: 1400}

    - name: Create the ports
      northbound.ovn.logical_switch_port:
        switch: web
        name: "{{ item.name }}"
        addresses: ["{{ item.mac }} {{ item.address }}"]
        port_security: ["{{ item.mac }} {{ item.address }}"]
        dhcpv4_options: web
      loop: "{{ lab_workloads }}"
      loop_control:
        label: "{{ item.name }}"

- name: Verify the programs for tests on a central host
  hosts: c1
  gather_facts: false
  tasks:
    - name: Verify that the programs answer, and that their daemons are off
      ansible.builtin.include_tasks: ../resources/verify/test_programs.yml

    - name: Check that the removal accepts an Open vSwitch that has never run
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: remove, refuses: ovn_remove_confirm=}

- name: Verify that workloads connect themselves
  hosts: h1
  gather_facts: false
  tasks:
    - name: Start the workloads
      ansible.builtin.include_tasks: "{{ item }}"
      loop: [tasks/start_podman.yml, tasks/start_qemu.yml, tasks/start.yml]

    - name: Verify the network driver of Podman
      ansible.builtin.include_tasks: tasks/podman.yml

    - name: Start containers of other platforms
      ansible.builtin.include_tasks: "{{ item }}"
      loop: [tasks/start_docker.yml, tasks/start_containerd.yml]

    - name: Verify that they are connected
      ansible.builtin.include_tasks: tasks/ping.yml

    - name: Verify that they cannot reach their host
      ansible.builtin.include_tasks: tasks/ingress_filter.yml

    - name: Verify that explain finds containers by their names
      ansible.builtin.include_tasks: tasks/explain.yml
      vars: {lab_container: "{{ item.name }}", lab_says: "{{ item.says }}"}
      loop:
        - {name: box-1, says: box-1 is up on h1}
        - {name: shop-1, says: shop-1 is up on h1}
        - {name: box-9, says: h1 has no container box-9}
      loop_control:
        label: "{{ item.name }}"

    - name: Verify the network driver of Docker
      ansible.builtin.include_tasks: tasks/docker.yml

    - name: Verify the CNI plugin
      ansible.builtin.include_tasks: tasks/containerd.yml

    - name: Stop the workloads
      ansible.builtin.command: "{{ item.stop }}"
      changed_when: true
      loop: "{{ lab_workloads }}"
      loop_control: &kind
        label: "{{ item.kind }}"

    - name: Read the ports of the integration bridge
      ansible.builtin.command: ovs-vsctl --bare --columns=external_ids list Interface
      register: lab_interfaces
      changed_when: false # it only reads

    - name: Check that they left nothing in the bridge
      ansible.builtin.assert:
        that: ("iface-id=" ~ item.name) not in lab_interfaces.stdout
      loop: "{{ lab_workloads }}"
      loop_control: *kind

    - name: Start the workloads again
      ansible.builtin.command: "{{ item.start }}"
      changed_when: true
      loop: "{{ lab_workloads }}"
      loop_control: *kind

    - name: Verify that they are connected again
      ansible.builtin.include_tasks: tasks/ping.yml

- name: Switch a chassis off and on
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Switch the host off
      ansible.builtin.command: podman kill {{ hostvars['h1'].ansible_host }}
      changed_when: true

    - name: Switch the host on
      ansible.builtin.command: podman start {{ hostvars['h1'].ansible_host }}
      changed_when: true

- name: Verify that workloads are connected after the host has booted
  hosts: h1
  gather_facts: false
  tasks:
    - name: Wait for sshd and systemd
      ansible.builtin.import_tasks: ../resources/tasks/booted.yml

    - name: Verify that the machine's interface from before the power failure is gone
      ansible.builtin.command: ovs-vsctl --bare --columns=name find Interface ofport=-1
      register: lab_stale
      changed_when: false # it only reads
      failed_when: lab_stale.rc != 0 or 'vnet' in lab_stale.stdout

    - name: Verify that they are connected
      ansible.builtin.include_tasks: tasks/ping.yml

    - name: Verify that they cannot reach their host
      ansible.builtin.include_tasks: tasks/ingress_filter.yml

    # The interfaces have other MAC addresses since the power failure, which this deployment gives to the bridge of the tunnels. Migration needs the tunnels.
    - name: Verify the removal of the drivers
      ansible.builtin.include_tasks: tasks/remove_drivers.yml

- name: Verify that a virtual machine moves to another chassis
  hosts: c1
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Migrate the virtual machine
      ansible.builtin.include_tasks: tasks/migrate.yml
      tags: migrate

- name: Verify the module network
  ansible.builtin.import_playbook: network.yml

- name: Verify peers and refusals of the module network
  ansible.builtin.import_playbook: peers.yml
