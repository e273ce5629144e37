---
- name: Remove the hosts
  hosts: localhost
  connection: local
  gather_facts: false
  vars:
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
  tasks:
    - name: Remove the containers
      ansible.builtin.command:
        argv: "{{ ['podman', 'rm', '--force', '--ignore', '--volumes', '--time', '0'] + lab_names }}"
      vars:
        lab_names: "{{ groups['lab'] | map('extract', hostvars, 'ansible_host') }}"
      register: lab_removed
      changed_when: lab_removed.stdout | length > 0
      until: lab_removed is success # crun fails if a container ends at the moment in which crun stops it

    # The next lab has the same addresses.
    - name: Remove the control node's copies of backups
      ansible.builtin.shell:
        cmd: rm -rf {{ groups['lab'] | map('extract', hostvars, 'ansible_host') | map('regex_replace', '.+', lab_copies) | join(' ') }}
      vars:
        lab_copies: ~/.local/state/northbound.ovn/backups/\g<0>-*
      changed_when: false # rm does not report whether there were any

    - name: Remove the networks
      containers.podman.podman_network:
        name: "{{ lab_prefix }}-{{ item }}"
        state: absent
      loop: "{{ ['mgmt', 'phy'] + lab_fabrics | list }}"
