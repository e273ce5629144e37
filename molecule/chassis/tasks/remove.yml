---
# A chassis is removed while its host is running, added again, and removed after its host is lost. This must be the last behaviour of the scenario.
- name: Check that a chassis with workloads is not removed
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: remove_chassis, options: [-e, ovn_host=h2], refuses: "h2: still used by .*db-1.*web-2"}}

- name: Start the streams
  ansible.builtin.include_tasks: ../../resources/streams/begin.yml

- name: Remove h3 in check mode, for real, and again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {options: [-e, ovn_host=h3, --check], changes: true}
    - {options: [-e, ovn_host=h3], changes: true}
    - {options: [-e, ovn_host=h3], changes: false}
  loop_control:
    loop_var: lab_step
    label: "{{ lab_step.options | join(' ') }}"
  vars:
    run: "{{ lab_step | combine({'playbook': 'remove_chassis'}) }}"

- name: Check that the Southbound has no row of h3
  northbound.ovn.row_info: &southbound
    database: OVN_Southbound
    remotes: ["unix:/var/run/ovn/ovnsb_db.sock"]
    tables: {Chassis: {columns: [name]}, Chassis_Private: {columns: [name]}, Encap: {columns: [chassis_name]}}
  register: lab_southbound
  failed_when: "'h3' in lab_southbound.tables | string"

- name: Add h3 again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  vars: {run: {playbook: deploy, options: [--limit=h3], changes: true}}

- name: Delete the host of h3
  ansible.builtin.command: podman rm --force --time 0 {{ hostvars['h3'].ansible_host }}
  register: lab_deleted
  until: lab_deleted is success # as in destroy.yml
  changed_when: true
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}

- name: Remove the rows of h3 too early, without the minimum age, and again
  ansible.builtin.include_tasks: ../../resources/tasks/playbook.yml
  loop:
    - {options: [-e, ovn_host=h3], refuses: "h3 last reported [0-9]+ seconds ago and may only be restarting"}
    - {options: [-e, ovn_host=h3, -e, ovn_remove_chassis_age=0], changes: true}
    - {options: [-e, ovn_host=h3], says: reject the previous certificates of h3}
  loop_control:
    loop_var: lab_step
    label: "{{ lab_step.options | join(' ') }}"
  vars:
    run: "{{ lab_step | combine({'playbook': 'remove_chassis'}) }}"

- name: Check again that the Southbound has no row of h3
  northbound.ovn.row_info: *southbound
  register: lab_southbound
  failed_when: "'h3' in lab_southbound.tables | string"

- name: Evaluate the streams
  ansible.builtin.include_tasks: ../../resources/streams/end.yml
  vars:
    streams:
      what: remove a chassis that lives and one that is gone
      packets: {lost: 0, still: 1}
      outside: {lost: 5, still: 1}
      conversation: {cuts: 0, still: 1}
      writes: {still: 15}
