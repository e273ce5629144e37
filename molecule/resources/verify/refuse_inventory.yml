---
# deploy rejects a wrong inventory before it replaces the certificate of a chassis.
- name: Record the certificates of h1
  ansible.builtin.command: &files find /etc/ovn -printf '%p %m %i %T@\n'
  register: lab_before
  changed_when: false
  delegate_to: h1

- name: Deploy with a wrong inventory
  ansible.builtin.command:
    argv: "{{ lab_deploy + ['--limit=h1', '--extra-vars=' ~ item.vars | to_json] }}"
  register: lab_refusal
  changed_when: false
  failed_when: lab_refusal.rc == 0 or (lab_refusal.stdout ~ lab_refusal.stderr) is not search(item.says) or lab_refusal.stdout is search('changed=[1-9]')
  environment: "{{ lab_output }}"
  delegate_to: localhost
  vars: {ansible_connection: local, ansible_python_interpreter: "{{ ansible_playbook_python }}"}
  loop:
    - vars: {ovn_address: !unsafe "{{ '192.0.2.99' if inventory_hostname == 'h1' else lab_mgmt_address }}"}
      says: "ovn_address: no interface of this host has the address 192.0.2.99"
    - {vars: {ovn_system_id: h9}, says: "could leave the rows of h1"}
    - {vars: {ovn_controller_encap_types: [vxlan]}, says: "this chassis has geneve"}
  loop_control:
    label: "{{ item.vars }}"

- name: Check that the certificates of h1 have not changed
  ansible.builtin.command: *files
  register: lab_after
  changed_when: false
  failed_when: lab_after.stdout != lab_before.stdout
  delegate_to: h1
