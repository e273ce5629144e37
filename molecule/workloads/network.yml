---
# A network of the module network, in both IP versions. No task has an address of a workload, a gateway of a subnet, or the MTU of a workload.
- name: Check that health checks reach only hosts of the lab
  hosts: lab
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: Read the default routes
      ansible.builtin.shell: ip -4 route show default && ip -6 route show default
      register: lab_routes
      changed_when: false # it only reads
      failed_when: lab_routes.stdout | length > 0

- name: Give a chassis a smaller underlay
  hosts: h2
  gather_facts: false
  tasks:
    - name: Set the MTU of the underlay
      ansible.builtin.command: ip link set phy0 mtu 1400
      changed_when: true

    - name: Deploy the chassis, and deploy it again
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      loop: [true, false]
      loop_control:
        loop_var: lab_changes
      vars:
        run: {playbook: deploy, options: [--limit=h2], changes: "{{ lab_changes }}"}

    - name: Restart ovn-controller
      ansible.builtin.systemd_service:
        name: ovn-controller
        state: restarted

- name: Create the network
  hosts: c1
  gather_facts: false
  tasks:
    - name: Apply the network
      northbound.ovn.network:
        name: store
        uplink:
          network: public
          dns: []
          gateway: [192.0.2.100/24, "2001:db8::100/64"]
          addresses: [192.0.2.10-192.0.2.99, "2001:db8::10-2001:db8::99"]
        subnets:
          front: {cidr: [10.5.0.0/24, "fd00:5::/64"]}
          back: {cidr: [10.6.0.0/24, "fd00:6::/64"]}
        workloads:
          machine: {subnet: front, groups: [servers], floating_ip: auto}
          container: {subnet: front, groups: [servers], forward: {8080: 80}}
          client: {subnet: back, groups: [clients]}
        load_balancers:
          website: {port: 80, to: {group: servers}}
        security_groups:
          servers: [{direction: ingress, protocol: tcp, ports: [80]}, {direction: egress}]
          clients: [{direction: ingress, from: {group: servers}}, {direction: egress}]
        wait: hv
      register: lab_store

- name: Start a virtual machine and a container
  hosts: h2
  gather_facts: false
  tasks:
    - name: Copy the programs of the workloads
      ansible.builtin.copy:
        src: files/{{ item.key }}
        dest: "{{ item.value }}"
        mode: "0755"
      loop: "{{ {'guest.sh': '/srv/machine/', 'report.sh': '/srv/machine/www/cgi-bin/'} | dict2items }}"

    - name: Create the script that connects virtual machines
      ansible.builtin.copy:
        dest: /srv/ifup
        mode: "0755"
        content: |
          #!/bin/sh -e
          ip link set "$1" up

    - name: Start the workloads
      ansible.builtin.shell:
        cmd: |
          set -e
          cp -r /opt/box /srv/container
          cp -r /srv/machine/www /srv/container
          for name in machine container; do echo $name > /srv/$name/www/name; done
          cp /opt/guest/initrd /srv/initrd
          truncate --size %4 /srv/initrd
          cd /srv/machine
          find . > /srv/files
          cpio --quiet -o -H newc < /srv/files >> /srv/initrd
          systemd-run --unit machine qemu-system-x86_64 -m 128 -nodefaults -nographic -serial file:/srv/machine.log \
            -kernel /opt/guest/kernel -initrd /srv/initrd -append 'console=ttyS0 rdinit=/guest.sh' \
            -netdev tap,id=net0,ifname=machine,script=/srv/ifup,downscript=,vnet_hdr=off \
            -device virtio-net-pci,netdev=net0,mac={{ hostvars['c1'].lab_store.workloads.machine.mac }}
          podman network create --driver ovn --ignore ovn
          podman run --detach --name container --network ovn --cap-add NET_RAW --rootfs /srv/container sleep infinity
          podman exec --detach container sh -c 'echo $$ > /pid && exec busybox httpd -f -h /www'
      changed_when: true

    - name: Connect the virtual machine
      northbound.ovn.vif:
        port: machine
        type: system

- name: Verify that workloads of a network get their settings, and are reachable
  hosts: h1
  gather_facts: false
  vars:
    lab_store: "{{ hostvars['c1'].lab_store }}"
    lab_website: "{{ lab_store.load_balancers.website.addresses | map('regex_replace', '(.*:.*)', '[\\1]') }}"
  tasks:
    - name: Create the external host
      ansible.builtin.include_tasks: ../resources/tasks/world.yml

    - name: Give the external host an IPv6 address
      ansible.builtin.command: ip -n world address replace 2001:db8::100/64 dev world nodad
      changed_when: true

    - name: Connect a network namespace
      northbound.ovn.vif:
        port: client

    # A virtual machine without KVM boots for a minute on a busy machine.
    - name: Read the settings of the workloads, by their DNS names
      ansible.builtin.command: ip netns exec client timeout 20 busybox wget -q -O - http://{{ item }}/cgi-bin/report.sh
      register: lab_reports
      until: lab_reports.stdout | regex_findall(' 0% packet loss') | length == 2
      retries: 20
      delay: 2
      changed_when: false # it only reads
      loop: [machine, container.store.internal]

    - name: Check the addresses, the default routes and the MTU
      ansible.builtin.assert:
        that:
          - lab_given_addresses | length == 2
          - item.stdout | regex_findall('inet6? ([^/]*)/.* global') == lab_given_addresses
          - item.stdout is search('default via 10.5.0.1 ')
          - item.stdout is search('default via (fd00:5::1 |fe80::)')
          - item.stdout is search(' mtu 1342 ')
        fail_msg: "{{ item.stdout }}"
        quiet: true
      vars:
        lab_given_addresses: "{{ lab_store.workloads[item.item.split('.')[0]].addresses }}"
      loop: "{{ lab_reports.results }}"
      loop_control:
        label: "{{ item.item }}"

    - name: Check that the namespace stays unchanged after router advertisements
      northbound.ovn.vif:
        port: client
      register: lab_again
      failed_when: lab_again is changed or lab_again.row.mtu != 1342

    - name: Reach the floating IPs and the forwarded port from outside and inside
      ansible.builtin.command: ip netns exec {{ item[0] }} timeout 5 busybox wget -q -O - http://{{ item[1][0] }}/name
      register: lab_answer
      changed_when: false # it only reads
      failed_when: lab_answer.stdout != item[1][1]
      vars:
        lab_floating: "{{ lab_store.workloads.machine.floating_ips | map('regex_replace', '(.*:.*)', '[\\1]') }}"
        lab_forwarded: "{{ lab_store.uplink.addresses | map('regex_replace', '(.*:.*)', '[\\1]') | map('regex_replace', '$', ':8080') }}"
      loop: "{{ ['world', 'client'] | product(lab_floating | product(['machine']) | list + lab_forwarded | product(['container']) | list) }}"

    - name: Reach both backends of the load balancer from outside and inside
      ansible.builtin.shell: &twenty
        cmd: for n in $(seq 20); do ip netns exec {{ item[0] }} timeout 3 busybox wget -q -O - http://{{ item[1] }}/name || exit; done
      register: lab_answer
      until: lab_answer.rc == 0 and lab_answer.stdout_lines | unique | sort == ['container', 'machine']
      retries: 15
      delay: 2
      changed_when: false # it only reads
      loop: &pairs "{{ ['world', 'client'] | product(lab_website) }}"

    - name: Reach the load balancer from one of its backends
      ansible.builtin.shell:
        cmd: for n in $(seq 20); do podman exec container busybox timeout 3 busybox wget -q -O - http://{{ item }}/name || exit; done
      changed_when: false # it only reads
      loop: "{{ lab_website }}"
      delegate_to: h2

    # With RBAC, one status that comes too early blocks all writes of the chassis.
    - name: Wait until the chassis has reported all backends as online
      ansible.builtin.command: ovn-sbctl --bare --columns=status list Service_Monitor
      register: lab_monitors
      until: lab_monitors.stdout.split() == ['online'] * 4
      retries: 15
      delay: 2
      changed_when: false # it only reads
      delegate_to: c1

    - name: Stop the web server of the container, whose port stays up
      ansible.builtin.command: podman exec container busybox xargs -a /pid busybox kill
      changed_when: true
      delegate_to: h2

    - name: Wait until the health checks have removed that backend
      ansible.builtin.shell: *twenty
      register: lab_answer
      until: lab_answer.rc == 0 and lab_answer.stdout_lines | unique == ['machine']
      retries: 30
      delay: 2
      changed_when: false # it only reads
      loop: *pairs
