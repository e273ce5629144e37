---
- name: Prepare the hosts as in all scenarios
  ansible.builtin.import_playbook: ../resources/playbooks/prepare.yml

- name: Connect the chassis to a physical network, and install a firewall
  hosts: ovn_chassis
  gather_facts: false
  tasks:
    # Nothing but the role sets ext0 up.
    - name: Create the interface of the physical network
      ansible.builtin.command: ip link add ext0 type veth peer name cable0
      changed_when: true

    - name: Plug in its cable
      ansible.builtin.command: ip link set dev cable0 up
      changed_when: true

- name: Install what finds and causes faults
  hosts: lab
  gather_facts: false
  vars:
    lab_wanted: "{{ ['prometheus-node-exporter', 'prometheus' if inventory_hostname == groups['ovn_central'][0] else 'nftables'] }}"
  tasks:
    - name: Install the packages from the mirror
      ansible.builtin.shell: |
        rm -f /etc/apt/sources.list.d/*
        echo 'deb {{ lab_mirror }} {{ lab_suite }} main' > /etc/apt/sources.list
        apt-get update -q && apt-get install -qy --no-install-recommends {{ lab_wanted | join(' ') }}
      changed_when: true

    # With a scrape every second, the other collectors take more than half a CPU.
    - name: Limit node_exporter to the textfile collector
      ansible.builtin.copy:
        content: ARGS="--collector.disable-defaults --collector.textfile --web.disable-exporter-metrics"
        dest: /etc/default/prometheus-node-exporter
        mode: "0644"

    - name: Restart node_exporter
      ansible.builtin.systemd_service:
        name: prometheus-node-exporter
        state: restarted

    - name: Keep the test packets of the health check in the lab
      ansible.builtin.command: ip route flush exact 0.0.0.0/0
      changed_when: true

    - name: Write the metrics
      ansible.builtin.include_role:
        name: northbound.ovn.ovn_metrics
      vars: {ovn_metrics_interval: 3s}

- name: Start Prometheus with the rules of the examples, without their delays
  hosts: ovn_central[0]
  gather_facts: false
  tasks:
    - name: Copy the rules
      ansible.builtin.copy:
        content: >-
          {{ lookup('ansible.builtin.file', '../../examples/monitoring/ovn.rules.yml') | regex_replace('for: .*', 'for: 2s') | replace('> 300', '> 10')
             | replace('[5m]', '[10s]') }}
        dest: /etc/prometheus/ovn.rules.yml
        mode: "0644"

    - name: Configure Prometheus
      ansible.builtin.copy:
        content: "{{ lab_prometheus | to_nice_yaml }}"
        dest: /etc/prometheus/prometheus.yml
        mode: "0644"

    # The package has started it with other settings, and for five minutes it would compare what it has read with the rules.
    - name: Stop Prometheus
      ansible.builtin.systemd_service:
        name: prometheus
        state: stopped

    - name: Remove what it has read
      ansible.builtin.file:
        path: /var/lib/prometheus/metrics2
        state: absent

    - name: Start Prometheus
      ansible.builtin.systemd_service:
        name: prometheus
        state: started
