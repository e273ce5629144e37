---
# The programs are replaced by copies and the schema by an older version, as if new packages had been installed.
- name: Replace the programs of the databases and of ovn-ic
  ansible.builtin.shell:
    cmd: for program in /usr/bin/ovn-ic "$(readlink -f /usr/sbin/ovsdb-server)"; do cp -p "$program" "$program.new" && mv "$program.new" "$program"; done
  changed_when: false # it prepares the test
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_interconnect'] }}"

- name: Convert the interconnection Northbound to an older schema
  ansible.builtin.shell:
    cmd: |
      set -e
      sed 's/"version": "[0-9.]*"/"version": "0.9.0"/' /usr/share/ovn/ovn-ic-nb.ovsschema >/root/older.ovsschema
      ovsdb-client convert unix:/run/ovn/ovn_ic_nb_db.sock /root/older.ovsschema
  changed_when: false # it prepares the test

- name: Upgrade the site west
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: upgrade, changes: true}}

- name: Read the running releases
  northbound.ovn.internal_release_info:
  register: lab_releases
  delegate_to: "{{ item }}"
  loop: "{{ groups['ovn_interconnect'] }}"

- name: Read the schema
  northbound.ovn.ovsdb_schema:
    database: OVN_IC_Northbound
  check_mode: true
  register: lab_schema

- name: Check that all daemons run their new programs, and that the schema is new
  ansible.builtin.assert:
    that:
      - lab_releases.results | map(attribute='daemons') | map('dict2items') | flatten | selectattr('value.replaced') | length == 0
      - lab_schema is not changed
    fail_msg: "{{ lab_releases }} {{ lab_schema }}"
    quiet: true

- name: Ping the other site
  ansible.builtin.include_tasks: ping.yml

- name: Check that another run changes nothing
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: upgrade, changes: false}}
