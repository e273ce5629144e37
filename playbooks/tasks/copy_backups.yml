---
# Copies the backups `__ovn_files_to_copy` of this host, and their checksums, to the control node and to `__ovn_hosts_to_copy_to`. Only their owner can read
# them. It needs vars/backups.yml.
- name: Create a temporary directory on the control node
  ansible.builtin.tempfile:
    state: directory
  register: __ovn_temporary
  changed_when: false
  delegate_to: localhost
  vars: &control_node
    ansible_become: false
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"

- name: Copy the backups through the temporary directory
  block:
    - name: Fetch the backups to the control node
      ansible.builtin.fetch:
        src: "{{ item.0 }}{{ item.1 }}"
        dest: "{{ __ovn_temporary.path }}/"
        flat: true
      changed_when: false
      loop: "{{ __ovn_files_to_copy | product(['', '.sha256']) }}"
      loop_control:
        label: "{{ item.0 }}{{ item.1 }}"

    # Unlike the file module, this leaves an existing directory as it is.
    - name: Create the directory for copies on the control node
      ansible.builtin.command:
        argv: [mkdir, -p, -m, "0700", "{{ item }}"]
        creates: "{{ item }}"
      loop: "{{ __ovn_fetch_directories }}"
      delegate_to: localhost
      vars: *control_node

    - name: Keep copies on the control node
      ansible.builtin.copy:
        src: "{{ __ovn_temporary.path }}/{{ __ovn_copy.1 | basename }}{{ __ovn_copy.2 }}"
        dest: "{{ __ovn_copy.0 }}/"
        mode: "0600"
      diff: false
      loop: "{{ __ovn_fetch_directories | product(__ovn_files_to_copy, ['.sha256', '']) }}"
      loop_control:
        loop_var: __ovn_copy
        label: "{{ __ovn_copy.1 | basename }}{{ __ovn_copy.2 }}"
      delegate_to: localhost
      vars: *control_node

    - name: Delete old copies in the site's directory on the control node
      ansible.builtin.file:
        path: "{{ item | join }}"
        state: absent
      loop: "{{ __ovn_site_directory | northbound.ovn.internal_plan('surplus_copies', ovn_databases_backup_keep | default(none)) | product(['', '.sha256']) }}"
      loop_control:
        label: "{{ item | join | basename }}"
      delegate_to: localhost
      vars: *control_node

    - name: Create the backup directory on other hosts
      ansible.builtin.file:
        path: "{{ __ovn_backups }}"
        state: directory
        mode: "0700"
      loop: "{{ __ovn_hosts_to_copy_to }}"
      delegate_to: "{{ item }}"

    - name: Copy the backups to other hosts
      ansible.builtin.copy:
        src: "{{ __ovn_temporary.path }}/{{ item.1 | basename }}{{ item.2 }}"
        dest: "{{ __ovn_backups }}/"
        mode: "0600"
      diff: false
      loop: "{{ __ovn_hosts_to_copy_to | product(__ovn_files_to_copy, ['.sha256', '']) }}"
      loop_control:
        label: "{{ item.0 }}: {{ item.1 | basename }}{{ item.2 }}"
      delegate_to: "{{ item.0 }}"
  always:
    - name: Remove the temporary directory
      ansible.builtin.file:
        path: "{{ __ovn_temporary.path }}"
        state: absent
      changed_when: false
      delegate_to: localhost
      vars: *control_node
