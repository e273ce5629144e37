---
# Runs the documented examples of the modules that only read the state of a host.
- name: Write the examples to a file
  ansible.builtin.copy:
    dest: "{{ lab_cache }}/{{ lab_prefix }}-{{ inventory_hostname }}-examples.yml"
    content: "{{ lab_documentation | from_json | dict2items | map(attribute='value.examples') | join | replace('192.0.2.1', ovn_address) }}"
    mode: "0644"
  changed_when: false # a temporary file on the controller
  delegate_to: localhost
  vars:
    ansible_connection: local
    ansible_python_interpreter: "{{ ansible_playbook_python }}"
    lab_documentation: "{{ lookup('ansible.builtin.pipe', 'ansible-doc --json --type module ' ~ lab_examples | join(' ')) }}"
    lab_examples: "{{ lab_examples_of | default(lab_examples_central) if inventory_hostname in groups['ovn_central'] else ['northbound.ovn.controller_info'] }}"
    lab_examples_central:
      [northbound.ovn.internal_daemon_info, northbound.ovn.internal_ovsdb_member_info, northbound.ovn.internal_release_info, northbound.ovn.tls_info]

- name: Run the examples
  ansible.builtin.include_tasks: "{{ lab_cache }}/{{ lab_prefix }}-{{ inventory_hostname }}-examples.yml"
