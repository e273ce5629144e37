---
# If a run ends after it has written settings and before it restarts the daemons, the next run restarts them, because it compares the settings of the
# running processes. This test works in reverse: it starts daemons with other settings and then restores the files.
- name: Start a database server and ovn-northd with settings that differ from their files
  ansible.builtin.shell:
    cmd: |
      set -e
      for unit in {{ lab_databases[0].unit }} ovn-northd; do
        file=/etc/systemd/system/$unit.service.d/northbound.conf
        cp -p $file /run/northbound.conf
        sed -i s/-vfile:info/-vfile:warn/ $file
        systemctl daemon-reload
        systemctl restart $unit
        cp -p /run/northbound.conf $file
      done
      systemctl daemon-reload
  changed_when: false

- name: Start ovn-controller with a certificate that differs from its file
  ansible.builtin.shell:
    cmd: |
      set -e
      file=/etc/default/ovn-host
      cp -p $file /run/ovn-host
      cp -p {{ lab_tls.certificate }} /run/cert.pem
      sed -i s,{{ lab_tls.certificate }},/run/cert.pem, $file
      systemctl restart ovn-controller
      cp -p /run/ovn-host $file
  changed_when: false
  delegate_to: h1

- name: Change other things that the role has set on h1
  ansible.builtin.shell:
    cmd: |
      set -e
      echo '# changed' >> /etc/systemd/system/ovn-controller.service.d/northbound.conf
      ovs-vsctl remove Open_vSwitch . external_ids ovn-cms-options
      systemctl disable ovn-host
      python3 /usr/local/lib/ovn-underlay.py down br-phy phy0
      ip link set dev br-phy down
  changed_when: false # the next deployment undoes it
  delegate_to: h1

- name: Change other things that the roles have set on c1
  ansible.builtin.shell:
    cmd: |
      set -e
      echo '# changed' >> /etc/systemd/system/ovn-backup@.timer
      chmod 644 /usr/local/sbin/ovn-backup.sh
      systemctl stop ovn-backup@OVN_Southbound.timer
      systemctl disable ovn-central northbound-ovn-guard
      nft flush chain inet northbound_ovn input
      ovsdb-client transact unix:/run/ovn/ovnsb_db.sock \
        '["Local_Config", {"op": "update", "table": "Connection", "where": [], "row": {"inactivity_probe": 61000}}]'
  changed_when: false # the next deployment undoes it

- name: Check that the daemons run with these settings
  ansible.builtin.shell: tr '\0' ' ' < /proc/$(cat {{ item.pid }})/cmdline
  register: lab_command
  changed_when: false
  failed_when: item.other not in lab_command.stdout
  delegate_to: "{{ item.host }}"
  loop: "{{ lab_daemons }}"
  loop_control:
    label: "{{ item.pid }}"
  vars: &daemons
    lab_daemons:
      - {host: c1, pid: /run/ovn/ovnnb_db.pid, wanted: "-vfile:info", other: "-vfile:warn"}
      - {host: c1, pid: /run/ovn/ovn-northd.pid, wanted: "-vfile:info", other: "-vfile:warn"}
      - {host: h1, pid: /run/ovn/ovn-controller.pid, wanted: "--certificate={{ lab_tls.certificate }}", other: /run/cert.pem}

- name: Deploy twice
  ansible.builtin.command:
    argv: "{{ lab_deploy + ['--limit=c1,h1'] }}"
  register: lab_runs
  changed_when: false
  loop: [first, second]
  environment: "{{ lab_output }}"
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Check that only the first run changed something
  ansible.builtin.assert:
    that:
      - lab_runs.results[0].stdout is search(item ~ ' .* changed=[1-9]')
      - lab_runs.results[1].stdout is search(item ~ ' .* changed=0 ')
    fail_msg: "{{ lab_runs.results | map(attribute='stdout') | join('\n') }}"
  loop: [c1, h1]

- name: Check that the first run named every difference
  ansible.builtin.assert:
    that: item in lab_runs.results[0].stdout
    fail_msg: "{{ lab_runs.results[0].stdout }}"
    quiet: true
  loop:
    - the running ovn-controller has --certificate=/run/cert.pem
    - /etc/systemd/system/ovn-controller.service.d/northbound.conf differs
    - ovn-cms-options changes to enable-chassis-as-gw
    - the tunnel address {{ hostvars.h1.lab_phy_address }} is not on the underlay bridge
    - br-phy is down
    - ovn-host is not enabled
    - "c1: the running ovn-ovsdb-server-nb has -vfile:warn"
    - "c1: the running ovn-northd lacks -vfile:info"
    - "c1: /etc/systemd/system/ovn-backup@.timer differs"
    - "c1: /usr/local/sbin/ovn-backup.sh has the mode 0644"
    - "c1: ovn-backup@OVN_Southbound.timer is not running"
    - "c1: ovn-central is not enabled"
    - "c1: northbound-ovn-guard.service is not enabled"
    - "c1: the rules that refuse chassis change"
    - "c1: the listeners of OVN_Southbound change"

- name: Check that the daemons run with the settings of their files
  ansible.builtin.shell: tr '\0' ' ' < /proc/$(cat {{ item.pid }})/cmdline
  register: lab_command
  changed_when: false
  failed_when: item.wanted not in lab_command.stdout or item.other in lab_command.stdout
  delegate_to: "{{ item.host }}"
  loop: "{{ lab_daemons }}"
  loop_control:
    label: "{{ item.pid }}"
  vars: *daemons
