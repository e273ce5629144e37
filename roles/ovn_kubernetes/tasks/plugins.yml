---
# containerd starts no pod without the plugins loopback and northbound-ovn. That of Debian looks for them in another directory than that of k3s.
- name: Find the CNI plugin loopback
  ansible.builtin.stat:
    path: "{{ item }}/loopback"
    follow: true
    get_checksum: false
  loop: "{{ __ovn_kubernetes_cni_directories }}"
  register: __ovn_kubernetes_loopbacks

- name: Install the CNI plugin loopback
  ansible.builtin.import_role:
    name: northbound.ovn.ovn_packages
  vars:
    __ovn_packages_names: [containernetworking-plugins]
  when: __ovn_kubernetes_with_loopback | length == 0

- name: Create the directories of CNI plugins
  ansible.builtin.file:
    path: "{{ item }}"
    state: directory
    mode: "{{ omit }}" # existing ones keep theirs
  loop: "{{ __ovn_kubernetes_cni_directories }}"
  register: __ovn_kubernetes_directories

# kubernetes_node.py clean knows these files by their comment, and leaves those of others.
- name: Add the missing CNI plugins to each directory
  ansible.builtin.copy:
    dest: "{{ item.0 }}/{{ item.1 | basename }}"
    content: |
      #!/bin/sh
      # Written by the Ansible role northbound.ovn.ovn_kubernetes.
      exec {{ item.1 }} "$@"
    force: false
    mode: "0755"
  loop: "{{ __ovn_kubernetes_cni_directories | product(__ovn_kubernetes_cni_plugins) | list }}"
  when:
    - item.0 != item.1 | dirname
    - not (ansible_check_mode and __ovn_kubernetes_directories is changed)
