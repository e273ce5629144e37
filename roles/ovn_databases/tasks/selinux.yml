---
# Otherwise systemd would change the owner itself, for StateDirectory, and SELinux forbids that once the directory has its label. The units change the
# owner of the files in it.
- name: Give the database directory to the daemons' user
  ansible.builtin.file:
    path: /var/lib/ovn
    state: directory
    owner: "{{ __ovn_names_own.user }}"
    group: "{{ __ovn_names_own.user }}"
    mode: "0755"

# The role starts ovsdb-server directly, so SELinux confines it to the ports and files of Open vSwitch.
- name: Read the SELinux labels of ports and files
  ansible.builtin.shell:
    cmd: "! selinuxenabled || semanage export"
  register: __ovn_databases_labelled
  changed_when: false
  check_mode: false

- name: Label the ports and files of the databases for SELinux
  ansible.builtin.command:
    cmd: semanage import
    stdin: "{{ __ovn_names_own.selinux | difference(__ovn_databases_labelled.stdout_lines) | join('\n') }}"
  changed_when: true
  when:
    - __ovn_databases_labelled.stdout | length > 0
    - __ovn_names_own.selinux | difference(__ovn_databases_labelled.stdout_lines) | length > 0
