---
# A central host refuses unlisted hosts, whatever other firewalls do. Here firewalld admits everybody.
- name: Admit everybody to the databases in firewalld
  ansible.builtin.shell: firewall-cmd --permanent {{ lab_ports.central | map('regex_replace', '^', '--add-port=') | join(' ') }} && firewall-cmd --reload
  changed_when: false
  when: inventory_hostname == 'c1'

- name: Check that the databases refuse a chassis, also at a second address, after each event
  ansible.builtin.include_tasks: guard_event.yml
  loop:
    - "true"
    - firewall-cmd --reload
    - systemctl restart nftables
    - systemctl reload nftables
    - systemctl stop nftables
    - nft flush ruleset && systemctl start northbound-ovn-guard
    - systemctl restart firewalld
  loop_control:
    loop_var: lab_event
  vars:
    lab_chassis: [6642/tcp]
    lab_stranger: [6642/tcp]

- name: Flush the ruleset by hand
  ansible.builtin.command: nft flush ruleset
  changed_when: true
  when: inventory_hostname == 'c1'

- name: Check that health reports the missing rules
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: health, refuses: were deleted or changed}}
  when: inventory_hostname == 'c1'

- name: Follow its advice
  ansible.builtin.include_tasks: guard_event.yml
  vars: {lab_event: systemctl restart northbound-ovn-guard firewalld, lab_chassis: [6642/tcp], lab_stranger: [6642/tcp]}

- name: Remove h2 from the inventory, and deploy
  when: inventory_hostname == 'c1'
  block:
    - name: Write the inventory without h2
      ansible.builtin.copy:
        dest: "{{ lab_ephemeral }}/without-h2.yml"
        content: "{{ lookup('ansible.builtin.file', playbook_dir ~ '/inventory.yml') | regex_replace('(?m)^    h2: .*$', '') }}"
        mode: "0600"
      delegate_to: localhost
      vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

    - name: Deploy the remaining hosts
      ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
      vars:
        run: {playbook: deploy, changes: true}
        lab_inventories: ["--inventory={{ playbook_dir }}/../resources/inventory.yml", "--inventory={{ lab_ephemeral }}/without-h2.yml"]

- name: Check that the removed chassis has gained no access
  ansible.builtin.include_tasks: guard_event.yml
  vars: {lab_event: "! grep -F {{ hostvars['h2'].lab_mgmt_address }} /etc/northbound-ovn.nft", lab_chassis: [6642/tcp], lab_stranger: [6642/tcp]}

- name: Refuse nobody, only chassis, and everybody who is not listed
  ansible.builtin.include_tasks: guard_setting.yml
  loop:
    - {refuse: nobody, chassis: "{{ lab_ports.central }}", stranger: "{{ lab_ports.central }}"}
    - {refuse: chassis, chassis: [6642/tcp], stranger: [6641/tcp, 6642/tcp, 16642/tcp]}
    - {refuse: unlisted, chassis: [6642/tcp], stranger: [6642/tcp]}
  loop_control:
    loop_var: lab_setting
    label: "{{ lab_setting.refuse }}"

- name: Remove the ports from firewalld
  ansible.builtin.shell: firewall-cmd --permanent {{ lab_ports.central | map('regex_replace', '^', '--remove-port=') | join(' ') }} && firewall-cmd --reload
  changed_when: false
  when: inventory_hostname == 'c1'
