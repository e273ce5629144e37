---
- name: Create a network
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    - name: Create the network
      ansible.builtin.include_tasks: ../resources/verify/network.yml

- name: Shape the site as kolla-ansible deploys it
  ansible.builtin.import_playbook: kolla.yml

- name: Verify that the site is taken over while traffic and writes continue
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  vars:
    lab_file: "{{ lab_cache }}/{{ lab_prefix }}.yml"
  tasks:
    - name: Remove the inventory of an earlier run
      ansible.builtin.file:
        path: "{{ lab_file }}"
        state: absent
      delegate_to: localhost
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Write the inventory of the site
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run:
          playbook: take_over
          options: ["--extra-vars=ovn_take_over_file={{ lab_file }}"]
          says: "No host was changed"

    - name: Check the inventory
      ansible.builtin.assert:
        that:
          - lab_site.children.ovn_central.hosts | dict2items | map(attribute='value.ovn_address') | list == lab_central
          - lab_site.children.ovn_chassis.hosts | sort == ['h1', 'h2']
          - lab_site.children.ovn_chassis.hosts.h1 == lab_chassis
          - not lab_site.vars.ovn_tls
        fail_msg: "{{ lab_site | to_nice_json }}"
      vars:
        lab_site: "{{ (lookup('ansible.builtin.file', lab_file) | from_yaml).all }}"
        lab_chassis:
          ovn_system_id: h1
          ovn_controller_encap_ips: ["{{ hostvars['h1'].lab_phy_address }}"]
          ovn_controller_encap_types: [geneve]
          ovn_controller_datapath: system

    # On an emulated processor, Open vSwitch is away for longer than the kernel waits for the answer to an ARP request.
    - name: Store the MAC address of the workload that is pinged
      ansible.builtin.command: ip -n web-1 neighbour replace 10.1.0.12 lladdr 02:00:00:00:01:12 dev web-1
      changed_when: false # it remains in the workload
      delegate_to: h1

    - name: Start the streams
      ansible.builtin.include_tasks: ../resources/streams/begin.yml

    - name: Adopt the site
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: take_over, options: ["--extra-vars=ovn_take_over_confirm=true"], changes: true}

    - name: Deploy
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy}

    - name: Evaluate the streams
      ansible.builtin.include_tasks: ../resources/streams/end.yml
      vars:
        streams: {what: take over a site}

    - name: Deploy again
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy, changes: false}

    - name: Leave c3 with the units of its packages, as on a site that was installed by hand
      ansible.builtin.shell: mkdir /root/drop-ins && mv /etc/systemd/system/ovn-{ovsdb-server-nb,ovsdb-server-sb,northd}.service.d /root/drop-ins
      args: {executable: /bin/bash}
      changed_when: true
      delegate_to: c3

    - name: Repeat the adoption, which must write no drop-ins
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: take_over, options: ["--extra-vars=ovn_take_over_confirm=true"], changes: false}

    - name: Restore the drop-ins of c3
      ansible.builtin.shell: mv /root/drop-ins/* /etc/systemd/system
      changed_when: true
      delegate_to: c3

    - name: Kill and restart the daemons
      ansible.builtin.include_tasks: ../resources/tasks/disturb.yml
      loop:
        - ["kill --signal=KILL", {host: h1, unit: ovsdb-server}]
        - ["kill --signal=KILL", {host: h1, unit: ovs-vswitchd}]
        - ["kill --signal=KILL", {host: h1, unit: ovn-controller}]
        - [restart, {host: h1, unit: ovsdb-server}]
        - ["kill --signal=KILL", {host: c1, unit: ovn-ovsdb-server-nb}]
        - [restart, {host: c1, unit: ovn-northd}]
      loop_control:
        loop_var: lab_disturbance
        label: "{{ lab_disturbance[0] }} {{ lab_disturbance[1].unit }} on {{ lab_disturbance[1].host }}"

- name: Restart the hosts
  hosts: lab
  gather_facts: false
  tasks:
    - name: Restart the containers
      ansible.builtin.command: podman restart --time 20 {{ ansible_host }}
      changed_when: false
      delegate_to: localhost
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
      when: inventory_hostname not in groups['virtual']

    # Its disk lasts as long as its container.
    - name: Restart the virtual machine
      ansible.builtin.reboot:
        reboot_timeout: 1200
      when: inventory_hostname in groups['virtual']

    - name: Wait until the hosts have booted
      ansible.builtin.include_tasks: ../resources/tasks/booted.yml

    - name: Read which services run
      ansible.builtin.service_facts:

    - name: Check that the units of the packages run the daemons, and no other ones
      ansible.builtin.assert:
        that:
          - lab_daemons | map('regex_replace', '$', '.service') | difference(lab_running) | length == 0
          - lab_running | select('match', 'kolla-') | length == 0
        fail_msg: "{{ lab_running | join(', ') }}"
        quiet: true
      vars:
        lab_running: "{{ ansible_facts.services | dict2items | selectattr('value.state', 'eq', 'running') | map(attribute='key') | list }}"

- name: Verify that the site can return
  hosts: ovn_central[0]
  gather_facts: false
  module_defaults:
    group/northbound.ovn.nb: "{{ lab_nb }}"
  tasks:
    # The workloads were processes of the hosts.
    - name: Create the workloads again
      ansible.builtin.include_tasks: ../resources/verify/network.yml

    - name: Check the network after the restart of the hosts
      ansible.builtin.include_tasks: ../resources/tasks/returned.yml

    - name: Return the site
      ansible.builtin.include_tasks: ../resources/tasks/playbook.yml
      vars:
        run: {playbook: take_over, options: ["--extra-vars=ovn_take_over_confirm=true ovn_take_over_back=true"], changes: true}

    - name: Check that the units of kolla-ansible run the daemons again
      ansible.builtin.systemd_service:
        name: kolla-{{ item.name }}-container
        state: started
      check_mode: true
      register: lab_returned
      failed_when: lab_returned is changed
      loop:
        - {host: c1, name: ovn_nb_db}
        - {host: c2, name: ovn_sb_db}
        - {host: c3, name: ovn_northd}
        - {host: h1, name: openvswitch_vswitchd}
        - {host: h1, name: ovn_controller}
      loop_control:
        label: "{{ item.name }}"
      delegate_to: "{{ item.host }}"

    - name: Send packets
      ansible.builtin.command: ip netns exec web-1 ping -n -c 5 -W 5 10.1.0.12
      changed_when: false # it only sends packets
      delegate_to: h1

    - name: Create a switch in the returned databases
      northbound.ovn.logical_switch:
        name: returned
        wait: hv
        timeout: 120
