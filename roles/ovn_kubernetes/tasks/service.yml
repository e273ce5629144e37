---
- name: Package the controller
  northbound.ovn.internal_plan:
    name: kubernetes_program
  register: __ovn_kubernetes_program
  run_once: true

- name: Install the controller
  ansible.builtin.copy:
    src: "{{ __ovn_kubernetes_program.path }}"
    dest: "{{ __ovn_kubernetes_archive }}"
    mode: "0644"
  diff: false # an archive
  register: __ovn_kubernetes_written
  when: __ovn_kubernetes_is_central

- name: Write the Kubernetes network files, and start the services
  northbound.ovn.internal_installation:
    list: "{{ __ovn_kubernetes_list }}"
    restart: "{{ ['ovn-kubernetes'] if __ovn_kubernetes_written is changed else [] }}" # check mode has not written the file
