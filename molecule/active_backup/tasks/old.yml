---
# Both hosts fail, h1 first. It starts first, too, but its Northbound is old: it must not become active.
- name: Kill the backup host
  ansible.builtin.command: podman kill --signal KILL {{ hostvars['h1'].ansible_host }}
  changed_when: true
  delegate_to: localhost
  vars: &controller {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Write to the active host
  northbound.ovn.logical_switch:
    name: newest

- name: Kill the active host, and start the backup host
  ansible.builtin.shell:
    cmd: |
      podman kill --signal KILL {{ hostvars['h2'].ansible_host }}
      podman start {{ hostvars['h1'].ansible_host }}
  changed_when: true
  delegate_to: localhost
  vars: *controller

- name: Wait until the backup host coordinates the Pacemaker cluster alone
  ansible.builtin.command: podman exec {{ hostvars['h1'].ansible_host }} crm_mon --one-shot
  register: lab_cluster
  until: "'Current DC: h1' in lab_cluster.stdout"
  retries: 150
  delay: 2
  changed_when: false # it only reads
  delegate_to: localhost
  vars: *controller

- name: Start the host that was active last
  ansible.builtin.command: podman start {{ hostvars['h2'].ansible_host }}
  changed_when: true
  delegate_to: localhost
  vars: *controller

- name: Wait until both servers are running
  ansible.builtin.include_tasks: replication.yml
  loop:
    - [h2, active]
    - [h1, replicating]
  loop_control:
    loop_var: lab_pair
  vars: {lab_host: "{{ lab_pair[0] }}", lab_state: "{{ lab_pair[1] }}"}

- name: Check that the last write is there
  northbound.ovn.logical_switch:
    name: newest
  check_mode: true
  register: lab_switch
  failed_when: lab_switch is changed
